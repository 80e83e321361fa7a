package org.personalcontainers.core.volume;

import java.util.Optional;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.VolumeName;

/**
 * The state of a mount point. If a mount point has no entry, nothing is mounted there.
 *
 * @param adoption empty unless this is a volume that was mounted by hand
 */
public record MountStatus(Source source, Health health, Tree tree, Optional<Adoption> adoption) {
  public MountStatus(Source source, Health health, Tree tree) {
    this(source, health, tree, Optional.empty());
  }

  public MountStatus withAdoption(Optional<Adoption> value) {
    return new MountStatus(source, health, tree, value);
  }

  /** How far a volume that was mounted by hand has been taken over. */
  public enum Adoption {
    /** The agent has no mount unit for it. */
    UNMANAGED,
    /**
     * The agent's unit applies from the next boot. The mount and the brick have their old options.
     */
    UNIT_INSTALLED
  }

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

  public boolean isResponsive() {
    return health == Health.RESPONSIVE;
  }
}
