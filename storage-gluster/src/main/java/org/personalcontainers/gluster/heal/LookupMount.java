package org.personalcontainers.gluster.heal;

import java.util.List;
import java.util.stream.Stream;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.VolumeName;

/**
 * The command for a temporary mount through which files are looked up, so that Gluster heals them.
 */
final class LookupMount {
  /** Otherwise, a change of metadata that succeeds on all bricks does not update the heal index. */
  private static final String UPDATE_INDEX = "optimistic-change-log=off";

  /** These mounts do not load the heal fix, so they must not copy data. */
  private static final String NO_DATA_HEAL = "data-self-heal=off";

  private LookupMount() {}

  /**
   * Without client quorum, a GFID also resolves if only one brick has it. This mount changes
   * nothing.
   */
  static List<String> withoutQuorum(VolumeName volume, String mountPoint) {
    return Stream.of(
            Stream.of(
                "glusterfs",
                "--volfile-server=localhost",
                "--volfile-id=" + volume,
                "--read-only",
                "--aux-gfid-mount",
                "--fuse-mountopts=nosuid,nodev"),
            Stream.of(
                    "quorum-type=none",
                    NO_DATA_HEAL,
                    "metadata-self-heal=off",
                    "entry-self-heal=off")
                .map(option -> "--xlator-option=*-replicate-*." + option),
            Stream.of(mountPoint))
        .flatMap(part -> part)
        .toList();
  }

  /**
   * Returns a command that puts the root directory back into the heal index, if it is marked for
   * healing. Gluster fills a new brick by marking the root, but a process that still has the old
   * list of bricks ignores that mark and removes the index entry. Any change through a new mount
   * restores it.
   */
  static List<String> indexRoot(String mountPoint) {
    return List.of("touch", "-a", "-c", mountPoint);
  }

  static List<String> command(VolumeName volume, String mountPoint) {
    return command(volume, mountPoint, List.of(NO_DATA_HEAL, UPDATE_INDEX));
  }

  /**
   * If the copies of a file differ in their metadata without a mark, a lookup through this mount
   * heals them from this node's brick. A full heal would prefer the brick of the node that Gluster
   * chooses for it, even one that is still being filled.
   */
  static List<String> withLocalMetadata(VolumeName volume, String mountPoint) {
    return command(
        volume, mountPoint, List.of("metadata-self-heal=on", NO_DATA_HEAL, UPDATE_INDEX));
  }

  /** Only a client with a special ID can look up the shards of the block store. */
  private static List<String> command(VolumeName volume, String mountPoint, List<String> settings) {
    List<String> options =
        settings.stream().map(it -> "xlator-option=" + volume + "-replicate-0." + it).toList();
    if (!volume.equals(BlockVolumeName.STORE)) {
      String all = "aux-gfid-mount,nosuid,nodev," + String.join(",", options);
      return List.of("mount", "-t", "glusterfs", "-o", all, "localhost:/" + volume, mountPoint);
    }
    return Stream.of(
            Stream.of(
                "glusterfs",
                "--volfile-server=localhost",
                "--volfile-id=" + volume,
                "--client-pid=-1"),
            options.stream().map("--"::concat),
            Stream.of("--aux-gfid-mount", "--fuse-mountopts=nosuid,nodev", mountPoint))
        .flatMap(part -> part)
        .toList();
  }
}
