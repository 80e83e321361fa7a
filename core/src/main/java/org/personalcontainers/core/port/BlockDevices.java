package org.personalcontainers.core.port;

import java.util.Optional;
import org.personalcontainers.core.status.BlockStatus;
import org.personalcontainers.core.status.BrickFence;
import org.personalcontainers.core.status.DirtyShards;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;

/**
 * A node's block volumes and its fence. Operations are idempotent. One whose generation is too old
 * returns Outdated and changes nothing.
 */
public interface BlockDevices {
  Fact<BlockStatus> status();

  /**
   * Mounts the image. Rejected if it is missing, if its file system cannot be repaired, or if the
   * block store has no space for a new one. An existing image is never formatted.
   *
   * @param createBytes the size of the image to create if there is none
   * @param dirty the shards whose copies are made equal before the file system is checked
   * @param savedShards a directory with shards that replace those of the image
   */
  DaemonResult attach(
      BlockVolumeName volume,
      long generation,
      Optional<Long> createBytes,
      DirtyShards dirty,
      Optional<HostPath> savedShards);

  default DaemonResult attach(BlockVolumeName volume, long generation, Optional<Long> createBytes) {
    return attach(volume, generation, createBytes, DirtyShards.NONE, Optional.empty());
  }

  /** Closes the generation durably, and then detaches the volume unless it has a later one. */
  DaemonResult detach(Optional<BlockVolumeName> volume, long generation);

  /**
   * Rejected if the block store has too little space. A node that cannot resize a mounted file
   * system attaches an unused volume again. For one in use, it enlarges only the image and returns
   * Rejected; the file system then grows at the next attach.
   */
  DaemonResult grow(BlockVolumeName volume, long generation, long sizeBytes);

  /** Returns false if the node lacks the privilege, as in a container. */
  boolean resizesMountedVolumes();

  /** Done only when no fenced node has a connection to this node's brick of the block store. */
  DaemonResult fence(BrickFence fence);
}
