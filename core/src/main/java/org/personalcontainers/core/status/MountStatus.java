package org.personalcontainers.core.status;

import org.personalcontainers.core.spec.HostPath;
import org.personalcontainers.core.spec.VolumeName;

/** The state of a mount point. If a mount point has no entry, nothing is mounted there. */
public record MountStatus(Source source, Health health, Tree tree) {
  /** The mounted file system. */
  public sealed interface Source {
    record Volume(VolumeName name) implements Source {}

    /** A directory on the same node. */
    record Directory(HostPath path) implements Source {}

    record Other(String description) implements Source {}
  }

  /** The result of probing the mount. Only a dead mount is replaced. */
  public enum Health {
    RESPONSIVE,

    /** The probe timed out, for example under load or during a heal. */
    SLOW,

    /** The client is running but returns errors, usually because it lacks a quorum of bricks. */
    DISCONNECTED,

    /** The mount returns errors and has no client process that could recover. */
    DEAD
  }

  /** Whether the standard directories exist with the right owners and modes. */
  public enum Tree {
    COMPLETE,
    INCOMPLETE
  }
}
