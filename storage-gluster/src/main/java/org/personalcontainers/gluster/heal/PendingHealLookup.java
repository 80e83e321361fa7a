package org.personalcontainers.gluster.heal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.gluster.command.GlusterCli;
import org.personalcontainers.gluster.command.GlusterReply;
import org.personalcontainers.gluster.command.XmlElement;

/**
 * Looks up files that are pending heal. If a brick loses a new file in a power cut, the parent
 * directory is not marked for healing. Gluster then tries forever to heal the file by its GFID, and
 * recreates it only when a client looks it up by name.
 */
public record PendingHealLookup(GlusterCli gluster, CommandRunner runner) {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(5);

  /** The remaining files are handled by the next heal step. */
  private static final int MAX_FILES = 64;

  static final String MOUNT_ROOT = "/run/personal-containers-heal/";
  private static final Pattern GFID =
      Pattern.compile("<gfid:([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})>");

  /**
   * Looks up each file by name, in a temporary mount that can resolve GFIDs to paths. If there are
   * too many to list, only the root directory is checked.
   *
   * @return the paths of the files that exist in the volume
   */
  public List<String> lookUp(VolumeName volume, boolean listable) {
    Optional<Set<String>> pending = listable ? pendingFiles(volume) : Optional.empty();
    if (pending.filter(Set::isEmpty).isPresent()) {
      return List.of();
    }
    List<String> files = pending.orElse(Set.of()).stream().limit(MAX_FILES).toList();
    String mount = MOUNT_ROOT + volume;
    List<String> found = new ArrayList<>();
    withMount(
        mount,
        LookupMount.command(volume, mount),
        () -> {
          runner.run(LOOKUP_TIMEOUT, LookupMount.indexRoot(mount));
          found.addAll(lookUp(volume, mount, files));
        });
    return found;
  }

  /**
   * A file is on only one brick if that brick lost its deletion, or the others lost its creation.
   */
  private List<String> lookUp(VolumeName volume, String mount, List<String> files) {
    List<String> found = new ArrayList<>();
    Consumer<String> stat =
        path ->
            outputOf(LOOKUP_TIMEOUT, List.of("stat", "--", mount + path))
                .ifPresent(_ -> found.add(path));
    List<String> unresolved = new ArrayList<>();
    for (String file : files) {
      resolvePath(mount, file).ifPresentOrElse(stat, () -> unresolved.add(file));
    }
    // A deleted image or shard of the block store must not come back.
    if (!unresolved.isEmpty() && !volume.equals(BlockVolumeName.STORE)) {
      String resolver = mount + ".paths";
      withMount(
          resolver,
          LookupMount.withoutQuorum(volume, resolver),
          () -> unresolved.forEach(file -> resolvePath(resolver, file).ifPresent(stat)));
    }
    return found;
  }

  /** Gluster lists some files by path and others by GFID. */
  private Optional<Set<String>> pendingFiles(VolumeName volume) {
    GlusterReply reply = gluster.run(TIMEOUT, "volume", "heal", volume.value(), "info", "--nolog");
    return reply.toFact(PendingHealLookup::files).ifKnown();
  }

  private static Set<String> files(XmlElement output) {
    return output.at("healInfo", "bricks").all("brick").stream()
        .flatMap(brick -> brick.all("file").stream())
        .map(XmlElement::text)
        .filter(file -> file.startsWith("/") || GFID.matcher(file).matches())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private void withMount(String mount, List<String> command, Runnable action) {
    runner.run(TIMEOUT, List.of("umount", "--lazy", mount));
    if (outputOf(TIMEOUT, List.of("mkdir", "-p", mount)).isPresent()
        && outputOf(TIMEOUT, command).isPresent()) {
      action.run();
    }
    runner.run(TIMEOUT, List.of("umount", "--lazy", mount));
  }

  private Optional<String> resolvePath(String mount, String file) {
    Matcher gfid = GFID.matcher(file);
    return gfid.matches() ? resolvePath(mount + "/.gfid/" + gfid.group(1)) : Optional.of(file);
  }

  private Optional<String> resolvePath(String gfidPath) {
    return outputOf(
            LOOKUP_TIMEOUT,
            List.of(
                "getfattr",
                "--absolute-names",
                "--only-values",
                "-n",
                "glusterfs.gfidtopath",
                gfidPath))
        .map(String::stripTrailing)
        .filter(name -> name.startsWith("/"));
  }

  /** Returns the command's output, or empty if it failed. */
  private Optional<String> outputOf(Duration timeout, List<String> arguments) {
    return runner.run(timeout, arguments).output();
  }
}
