package org.personalcontainers.core.plan;

import java.util.Optional;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.volume.BrickLocation;

/**
 * Rejects a spec that would create something inside an adopted brick. Such a brick can be at the
 * default location of all bricks, and its path is not in cluster.yml.
 */
public final class AdoptedBrickCheck {
  private AdoptedBrickCheck() {}

  public static Optional<InvalidValueException> check(Ledger ledger, ClusterSpec spec) {
    for (BrickLocation brick : ledger.adoptedBricks()) {
      for (VolumeSpec volume : spec.storage().volumes().values()) {
        if (volume.brickRoot().isWithin(brick.path())) {
          return Optional.of(overlap(volume, "bricks", volume.brickRoot(), brick));
        }
        if (volume.mount().isWithin(brick.path()) || brick.path().isWithin(volume.mount())) {
          return Optional.of(overlap(volume, "mount", volume.mount(), brick));
        }
      }
    }
    return Optional.empty();
  }

  private static InvalidValueException overlap(
      VolumeSpec volume, String key, HostPath path, BrickLocation brick) {
    return new InvalidValueException(
        "storage.volumes.%s.%s: %s overlaps the adopted brick %s:%s"
            .formatted(volume.name(), key, path, brick.node(), brick.path()),
        "set " + key + " to a directory outside that brick");
  }
}
