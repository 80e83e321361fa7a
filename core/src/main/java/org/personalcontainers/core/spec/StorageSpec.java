package org.personalcontainers.core.spec;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.VolumeName;

/**
 * The storage driver and the volumes.
 *
 * @param tls empty if cluster.yml does not set it: a new cluster then uses TLS, and an existing one
 *     keeps its setting
 * @param blockVolumes empty if cluster.yml does not set it: the first deployment that needs a block
 *     volume then sets it to true
 */
public record StorageSpec(
    Driver driver,
    SortedMap<VolumeName, VolumeSpec> volumes,
    Optional<Boolean> tls,
    Optional<Boolean> blockVolumes) {
  public StorageSpec {
    volumes = SortedCopies.copy(volumes);
  }

  public StorageSpec(Driver driver, SortedMap<VolumeName, VolumeSpec> volumes) {
    this(driver, volumes, Optional.empty());
  }

  public StorageSpec(
      Driver driver, SortedMap<VolumeName, VolumeSpec> volumes, Optional<Boolean> tls) {
    this(driver, volumes, tls, Optional.empty());
  }

  public StorageSpec with(Driver newDriver, SortedMap<VolumeName, VolumeSpec> newVolumes) {
    return new StorageSpec(newDriver, newVolumes, tls, blockVolumes);
  }

  public boolean hasBlockStore() {
    return volumes.containsKey(BlockVolumeName.STORE);
  }

  /** Returns the volumes that services can bind-mount: all except the block store. */
  public List<VolumeSpec> sharedVolumes() {
    return volumes.values().stream()
        .filter(volume -> !volume.name().equals(BlockVolumeName.STORE))
        .toList();
  }

  /** Returns the volume at the default mount point, or else the volume "docker". */
  public Optional<VolumeSpec> defaultVolume() {
    return volumes.values().stream()
        .filter(volume -> volume.mount().equals(VolumeSpec.DEFAULT_MOUNT))
        .findFirst()
        .or(() -> Optional.ofNullable(volumes.get(new VolumeName("docker"))));
  }

  /** The storage driver. */
  public enum Driver {
    /** Volumes are replicated across nodes. */
    GLUSTER,
    /** Each node has its own unshared directory. */
    LOCAL
  }
}
