package org.personalcontainers.gluster.host;

import java.util.List;
import org.personalcontainers.core.spec.BlockVolumeName;
import org.personalcontainers.core.spec.VolumeName;

/**
 * The command for a temporary mount through which files are looked up, so that Gluster heals them.
 */
final class LookupMount {
  private LookupMount() {}

  /** Only a client with a special ID can look up the shards of the block store. */
  static List<String> command(VolumeName volume, String mountPoint) {
    return volume.equals(BlockVolumeName.STORE)
        ? List.of(
            "glusterfs",
            "--volfile-server=localhost",
            "--volfile-id=" + volume,
            "--client-pid=-1",
            "--aux-gfid-mount",
            "--fuse-mountopts=nosuid,nodev",
            mountPoint)
        : List.of(
            "mount",
            "-t",
            "glusterfs",
            "-o",
            "aux-gfid-mount,nosuid,nodev",
            "localhost:/" + volume,
            mountPoint);
  }
}
