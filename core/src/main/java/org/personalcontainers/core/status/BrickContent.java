package org.personalcontainers.core.status;

import org.personalcontainers.core.volume.VolumeId;

/** The content of a brick directory. */
public sealed interface BrickContent {
  /** The directory is empty and Gluster has never used it. */
  record Empty() implements BrickContent {}

  /** The directory has a volume-id xattr from a successful or failed volume creation. */
  record Claimed(VolumeId volume) implements BrickContent {}

  /**
   * The directory has only a volume-id xattr and lacks the files that Gluster needs to start the
   * brick. Gluster leaves this state when it tries to start a brick in an empty directory.
   */
  record Uninitialized(VolumeId volume) implements BrickContent {}

  /** The directory contains files but has no volume-id xattr. */
  record Foreign() implements BrickContent {}

  /** Returns whether the brick can be discarded without data loss. */
  default boolean isBlank() {
    return this instanceof Empty || this instanceof Uninitialized;
  }
}
