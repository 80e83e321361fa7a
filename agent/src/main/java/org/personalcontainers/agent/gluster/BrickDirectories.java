package org.personalcontainers.agent.gluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.personalcontainers.agent.mount.MountTable;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.status.BrickRootContent;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.VolumeId;

/**
 * Manages brick directories. Each has a marker file with its ID: {@code brick.1} and {@code
 * brick.1.id}. The marker is next to the directory, because Gluster owns everything inside it.
 */
public final class BrickDirectories {
  private static final String ROOTS = "/var/lib/personal-containers/agent/brick-roots/";

  /** The default parent directory of bricks. */
  private static final HostPath DEFAULT_ROOT = new HostPath("/gluster/volumes");

  /** Gluster creates this directory in every brick. */
  private static final String GLUSTER_METADATA = "/.glusterfs";

  private static final Pattern DIRECTORY = Pattern.compile("brick\\.([0-9]{1,9})");
  private static final Pattern MARKER = Pattern.compile("brick\\.([0-9]{1,9})\\.id");

  private final NodeFileSystem files;
  private final VolumeIdXattrReader xattrs;

  public BrickDirectories(NodeFileSystem files, CommandRunner runner) {
    this.files = files;
    this.xattrs = new VolumeIdXattrReader(files, runner);
  }

  public SortedMap<VolumeName, BrickRootContent> observe() throws IOException {
    SortedMap<VolumeName, List<HostPath>> rootsByVolume = allRoots();
    SortedMap<VolumeName, HostPath> adopted = new AdoptedBricks(files).find();
    List<String> directories = directories(rootsByVolume.values());
    adopted.values().forEach(path -> directories.add(path.value()));
    Map<String, VolumeId> volumeIds = xattrs.read(directories);
    TreeMap<VolumeName, BrickRootContent> observed = new TreeMap<>();
    for (Map.Entry<VolumeName, List<HostPath>> entry : rootsByVolume.entrySet()) {
      List<HostPath> existing =
          entry.getValue().stream().filter(root -> files.isDirectory(root.value())).toList();
      if (!existing.isEmpty()) {
        observed.put(entry.getKey(), observe(existing, volumeIds));
      }
    }
    for (Map.Entry<VolumeName, HostPath> brick : adopted.entrySet()) {
      if (files.isDirectory(brick.getValue().value())) {
        observed.put(
            brick.getKey(),
            withAdopted(
                observed.getOrDefault(
                    brick.getKey(), new BrickRootContent(new TreeMap<>(), new TreeMap<>())),
                content(brick.getValue().value(), volumeIds)));
      }
    }
    return observed;
  }

  /** Only an intact brick counts as marked, because an empty directory can be a missing disk. */
  private static BrickRootContent withAdopted(BrickRootContent root, BrickContent content) {
    return new BrickRootContent(
        content instanceof BrickContent.Claimed(VolumeId volume)
            ? SortedCopies.with(root.markers(), BrickLocation.ADOPTED, BrickId.adopted(volume))
            : root.markers(),
        SortedCopies.with(root.bricks(), BrickLocation.ADOPTED, content));
  }

  /** Returns the brick roots of all volumes, and the adopted bricks. */
  public SortedMap<VolumeName, List<HostPath>> roots() throws IOException {
    try {
      SortedMap<VolumeName, List<HostPath>> roots = allRoots();
      new AdoptedBricks(files)
          .find()
          .forEach((volume, brick) ->
              roots.merge(
                  volume,
                  List.of(brick),
                  (own, added) -> Stream.concat(own.stream(), added.stream()).toList()));
      return roots;
    } catch (IOException | UncheckedIOException e) {
      // A failing disk hides only the roots that were not recorded on this system.
      return recordedRoots();
    }
  }

  private SortedMap<VolumeName, List<HostPath>> recordedRoots() throws IOException {
    TreeMap<VolumeName, List<HostPath>> rootsByVolume = new TreeMap<>();
    for (String volume : volumes()) {
      rootsByVolume.put(new VolumeName(volume), roots(volume));
    }
    return rootsByVolume;
  }

  /**
   * Returns the recorded roots. For a volume without any, returns the root that an earlier
   * installation left on a surviving data disk. The two are never combined for one volume, because
   * bricks with the same number would hide each other.
   */
  private SortedMap<VolumeName, List<HostPath>> allRoots() throws IOException {
    SortedMap<VolumeName, List<HostPath>> rootsByVolume = recordedRoots();
    if (enclosingBrick(DEFAULT_ROOT).isPresent()) {
      return rootsByVolume;
    }
    for (String name : files.list(DEFAULT_ROOT.value())) {
      Optional<VolumeName> volume =
          volume(name).filter(candidate -> !rootsByVolume.containsKey(candidate));
      if (volume.isPresent() && hasMarker(DEFAULT_ROOT.resolve(name))) {
        rootsByVolume.put(volume.get(), List.of(DEFAULT_ROOT.resolve(name)));
      }
    }
    return rootsByVolume;
  }

  /** Returns empty if the directory name is not a valid volume name. */
  static Optional<VolumeName> volume(String directory) {
    return InvalidValueException.ifValid(() -> new VolumeName(directory));
  }

  /** Returns the brick that is or contains the directory. */
  private Optional<String> enclosingBrick(HostPath directory) {
    return Stream.iterate(
            directory.value(),
            path -> !path.isEmpty(),
            path -> path.substring(0, path.lastIndexOf('/')))
        .filter(path -> files.isDirectory(path + GLUSTER_METADATA))
        .findFirst();
  }

  private boolean hasMarker(HostPath root) throws IOException {
    return files.isDirectory(root.value()) && !numbered(root, MARKER).isEmpty();
  }

  /** Skips temporary files that a power cut left behind. Their names start with a dot. */
  private List<String> volumes() throws IOException {
    return files.list(ROOTS).stream().filter(name -> !name.startsWith(".")).toList();
  }

  private List<String> directories(Collection<List<HostPath>> rootsByVolume) throws IOException {
    List<String> all = new ArrayList<>();
    for (HostPath root : rootsByVolume.stream().flatMap(List::stream).toList()) {
      numbered(root, DIRECTORY).values().forEach(all::add);
    }
    return all;
  }

  private BrickRootContent observe(List<HostPath> roots, Map<String, VolumeId> volumeIds)
      throws IOException {
    TreeMap<Integer, BrickId> markers = new TreeMap<>();
    TreeMap<Integer, BrickContent> bricks = new TreeMap<>();
    for (HostPath root : roots) {
      for (Map.Entry<Integer, String> marker : numbered(root, MARKER).entrySet()) {
        markers.put(marker.getKey(), readMarker(marker.getValue()));
      }
      for (Map.Entry<Integer, String> brick : numbered(root, DIRECTORY).entrySet()) {
        bricks.put(brick.getKey(), content(brick.getValue(), volumeIds));
      }
    }
    return new BrickRootContent(markers, bricks);
  }

  private SortedMap<Integer, String> numbered(HostPath root, Pattern pattern) throws IOException {
    TreeMap<Integer, String> byNumber = new TreeMap<>();
    for (String name : files.list(root.value())) {
      Matcher matcher = pattern.matcher(name);
      if (matcher.matches()) {
        byNumber.put(Integer.valueOf(matcher.group(1)), root.resolve(name).value());
      }
    }
    return byNumber;
  }

  private BrickId readMarker(String marker) throws IOException {
    String text = files.read(marker).orElse("").strip();
    if (text.isEmpty()) {
      throw new IOException(
          "marker file " + marker + " is empty, so the brick next to it cannot be identified");
    }
    return new BrickId(text);
  }

  private BrickContent content(String brick, Map<String, VolumeId> volumeIds) throws IOException {
    VolumeId volumeId = volumeIds.get(brick);
    if (volumeId != null && files.isDirectory(brick + GLUSTER_METADATA)) {
      return new BrickContent.Claimed(volumeId);
    }
    boolean empty = files.isDirectory(brick) && files.list(brick).isEmpty();
    if (volumeId != null) {
      return empty ? new BrickContent.Uninitialized(volumeId) : new BrickContent.Claimed(volumeId);
    }
    return empty ? new BrickContent.Empty() : new BrickContent.Foreign();
  }

  /**
   * Creates the marker first and then the directory, so a directory without a marker never belongs
   * to the cluster.
   *
   * @param missing the boot mount points that are not mounted
   */
  public DaemonResult create(VolumeName volume, BrickLocation location, SortedSet<HostPath> missing)
      throws IOException {
    Optional<String> enclosing = enclosingBrick(location.root());
    if (enclosing.isPresent()) {
      return new DaemonResult.Rejected(
          "%s is inside the brick %s; set the volume's bricks to another directory in cluster.yml"
              .formatted(location.root(), enclosing.get()));
    }
    recordRoot(volume, location.root());
    String brick = location.path().value();
    String marker = brick + ".id";
    Optional<BrickId> existingId =
        files.exists(marker) ? Optional.of(readMarker(marker)) : Optional.empty();
    if (existingId.isEmpty() && files.exists(brick)) {
      return new DaemonResult.Rejected(brick + " already exists but has no brick marker file");
    }
    Optional<HostPath> unmounted = missing.stream().filter(location.path()::isWithin).findFirst();
    if (existingId.isEmpty() && unmounted.isPresent()) {
      return new DaemonResult.Rejected(
          "the disk that belongs at " + unmounted.get() + " is not mounted");
    }
    if (existingId.isPresent() && !existingId.get().equals(location.id())) {
      return new DaemonResult.Rejected(
          brick + " has brick ID " + existingId.get() + ", expected " + location.id());
    }
    // Users must not reach the volume's files, such as setuid programs, around the mount's options.
    files.createPrivateDirectory(location.root().value());
    if (existingId.isEmpty()) {
      files.write(marker, location.id() + "\n");
    }
    files.createDirectories(brick);
    return new DaemonResult.Done();
  }

  /**
   * Runs before anything is created, so that no brick is lost track of and a conflicting directory
   * appears in later observations.
   */
  private void recordRoot(VolumeName volume, HostPath root) throws IOException {
    TreeSet<HostPath> roots = new TreeSet<>(roots(volume.value()));
    if (roots.add(root)) {
      StringBuilder text = new StringBuilder();
      roots.forEach(path -> text.append(path).append('\n'));
      files.write(ROOTS + volume, text.toString());
    }
  }

  private List<HostPath> roots(String volume) throws IOException {
    String text = files.read(ROOTS + volume).orElse("");
    return text.lines().filter(line -> !line.isBlank()).map(HostPath::new).toList();
  }

  /**
   * Finds this node's bricks that were created by hand, in glusterd's own files. Nothing is written
   * in or next to such a brick, because it can be the top directory of a disk.
   */
  private record AdoptedBricks(NodeFileSystem files) {
    private static final String GLUSTERD = "/var/lib/glusterd/";

    /** Returns the directory of each volume's brick. */
    SortedMap<VolumeName, HostPath> find() throws IOException {
      SortedMap<VolumeName, HostPath> bricks = new TreeMap<>();
      for (String volume : files.list(GLUSTERD + "vols")) {
        String directory = GLUSTERD + "vols/" + volume + "/bricks/";
        for (String name :
            files.isDirectory(directory) ? files.list(directory) : List.<String>of()) {
          // The file name is HOST:PATH with hyphens for slashes.
          if (!name.replaceFirst("[0-9]+$", "").endsWith("-" + volume + "-brick.")
              && !name.endsWith(".tmp")) {
            localPath(directory + name)
                .ifPresent(path ->
                    BrickDirectories.volume(volume).ifPresent(valid -> bricks.put(valid, path)));
          }
        }
      }
      return bricks;
    }

    private Optional<HostPath> localPath(String brickFile) throws IOException {
      String brick = files.read(brickFile).orElse("");
      Optional<String> self = value(files.read(GLUSTERD + "glusterd.info").orElse(""), "UUID=");
      return value(brick, "uuid=").equals(self)
          ? value(brick, "path=").flatMap(MountTable::parsePath)
          : Optional.empty();
    }

    private static Optional<String> value(String text, String key) {
      return text.lines()
          .filter(line -> line.startsWith(key))
          .map(line -> line.substring(key.length()))
          .findFirst();
    }
  }

  /**
   * Reads Gluster's volume-id xattr from brick directories. The JDK cannot read trusted xattrs, so
   * this runs getfattr. Results are cached until the inode changes, which every xattr change
   * causes.
   */
  static final class VolumeIdXattrReader {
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
     * A new xattr is synced to disk before it is reported. Gluster does not sync it, and a brick
     * that loses it never starts again.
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
}
