package org.personalcontainers.agent.gluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.VolumeId;

/**
 * Reads Gluster's volume-id xattr from brick directories. The JDK cannot read trusted xattrs, so
 * this runs getfattr. Results are cached until the inode changes, which every xattr change causes.
 */
final class VolumeIdXattrReader {
  private static final Pattern XATTR_OUTPUT =
      Pattern.compile("# file: (.+)\ntrusted\\.glusterfs\\.volume-id=0x([0-9a-f]{32})");
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final NodeFileSystem files;
  private final CommandRunner runner;
  private final Map<String, Entry> cache = new ConcurrentHashMap<>();

  VolumeIdXattrReader(NodeFileSystem files, CommandRunner runner) {
    this.files = files;
    this.runner = runner;
  }

  private record Entry(String stamp, Optional<VolumeId> volumeId) {}

  /**
   * Takes the file stamps before running getfattr, so a directory that changes in between is read
   * again next time.
   */
  Map<String, VolumeId> read(List<String> directories) throws IOException {
    Map<String, String> stamps = new HashMap<>();
    directories.forEach(path -> files.stamp(path).ifPresent(stamp -> stamps.put(path, stamp)));
    refresh(directories.stream().filter(path -> !isCached(path, stamps)).toList(), stamps);
    Map<String, VolumeId> volumeIds = new TreeMap<>();
    for (String path : directories) {
      Optional.ofNullable(cache.get(path))
          .flatMap(Entry::volumeId)
          .ifPresent(volumeId -> volumeIds.put(path, volumeId));
    }
    return volumeIds;
  }

  private boolean isCached(String path, Map<String, String> stamps) {
    Entry previous = cache.get(path);
    return previous != null && previous.stamp().equals(stamps.get(path));
  }

  /** A directory without a stamp is stored with an empty one, which never matches. */
  private void refresh(List<String> changed, Map<String, String> stamps) throws IOException {
    Map<String, VolumeId> volumeIds = runGetfattr(changed);
    for (String path : changed) {
      Optional<VolumeId> volumeId = Optional.ofNullable(volumeIds.get(path));
      if (volumeId.isPresent() && isNew(path, volumeId)) {
        files.syncDirectory(path);
      }
      cache.put(path, new Entry(stamps.getOrDefault(path, ""), volumeId));
    }
  }

  /**
   * A new xattr is synced to disk before it is reported. Gluster does not sync it, and a brick that
   * loses it never starts again.
   */
  private boolean isNew(String path, Optional<VolumeId> volumeId) {
    Entry previous = cache.get(path);
    return (previous == null || !previous.volumeId().equals(volumeId)) && files.isDirectory(path);
  }

  private Map<String, VolumeId> runGetfattr(List<String> directories) throws IOException {
    if (directories.isEmpty()) {
      return Map.of();
    }
    List<String> argv = new ArrayList<>(List.of("getfattr", "--absolute-names", "-e", "hex"));
    argv.addAll(List.of("-n", "trusted.glusterfs.volume-id", "--"));
    argv.addAll(directories);
    return switch (runner.run(TIMEOUT, argv)) {
      // Exit code 1 means that at least one directory has no such xattr.
      case CommandRunner.Exited(int exitCode, String output, String stderr) when exitCode <= 1 ->
          parse(output);
      case CommandRunner.Exited(int exitCode, String output, String stderr) ->
          throw new IOException(
              "getfattr failed with exit code " + exitCode + ": " + stderr.strip());
      case CommandRunner.Failed failed -> throw new IOException(failed.reason());
    };
  }

  private static Map<String, VolumeId> parse(String output) {
    Map<String, VolumeId> volumeIds = new TreeMap<>();
    Matcher matcher = XATTR_OUTPUT.matcher(output);
    while (matcher.find()) {
      volumeIds.put(matcher.group(1), new VolumeId(uuid(matcher.group(2))));
    }
    return volumeIds;
  }

  private static String uuid(String hex) {
    return hex.replaceFirst("(.{8})(.{4})(.{4})(.{4})(.{12})", "$1-$2-$3-$4-$5");
  }
}
