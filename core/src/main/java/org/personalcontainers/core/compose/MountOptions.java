package org.personalcontainers.core.compose;

import java.util.Optional;

/**
 * The options of a mount that have an effect in swarm.
 *
 * @param propagation only for a bind mount
 * @param noCopy only for a volume
 * @param sizeBytes only for a tmpfs
 */
public record MountOptions(
    Access access,
    Optional<Propagation> propagation,
    Optional<Consistency> consistency,
    boolean noCopy,
    Optional<Long> sizeBytes) {
  public static final MountOptions NONE = of(Access.DEFAULT);

  /** By default a mount is writable, but a small local file becomes a config. */
  public enum Access {
    DEFAULT,
    READ_ONLY,
    READ_WRITE
  }

  public enum Propagation {
    PRIVATE,
    RPRIVATE,
    SHARED,
    RSHARED,
    SLAVE,
    RSLAVE
  }

  /** Linux ignores it, but swarm replaces the tasks if it changes. */
  public enum Consistency {
    DEFAULT,
    CONSISTENT,
    CACHED,
    DELEGATED
  }

  public static MountOptions of(Access access) {
    return new MountOptions(access, Optional.empty(), Optional.empty(), false, Optional.empty());
  }

  public boolean isReadOnly() {
    return access == Access.READ_ONLY;
  }
}
