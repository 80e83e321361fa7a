package org.personalcontainers.core.spec;

import java.util.Optional;
import java.util.SortedMap;

/**
 * The storage driver and the volumes.
 *
 * @param tls empty if cluster.yml does not set it: a new cluster then uses TLS, and an existing one
 *     keeps its setting
 */
public record StorageSpec(
    Driver driver, SortedMap<VolumeName, VolumeSpec> volumes, Optional<Boolean> tls) {
  public StorageSpec {
    volumes = SortedCopies.copy(volumes);
  }

  public StorageSpec(Driver driver, SortedMap<VolumeName, VolumeSpec> volumes) {
    this(driver, volumes, Optional.empty());
  }

  /** The storage driver. */
  public enum Driver {
    /** Volumes are replicated across nodes. */
    GLUSTER,
    /** Each node has its own unshared directory. */
    LOCAL
  }
}
