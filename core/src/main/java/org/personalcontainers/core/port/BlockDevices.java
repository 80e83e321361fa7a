package org.personalcontainers.core.port;

import java.util.Optional;
import org.personalcontainers.core.spec.BlockVolumeName;
import org.personalcontainers.core.status.BlockStatus;
import org.personalcontainers.core.status.BrickFence;
import org.personalcontainers.core.status.Fact;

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
   */
  DaemonResult attach(BlockVolumeName volume, long generation, Optional<Long> createBytes);

  /** Closes the generation durably, and then detaches the volume unless it has a later one. */
  DaemonResult detach(Optional<BlockVolumeName> volume, long generation);

  /** Rejected if the block store has too little space. */
  DaemonResult grow(BlockVolumeName volume, long generation, long sizeBytes);

  /** Done only when no fenced node has a connection to this node's brick of the block store. */
  DaemonResult fence(BrickFence fence);
}
