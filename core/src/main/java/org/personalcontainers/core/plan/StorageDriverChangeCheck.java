package org.personalcontainers.core.plan;

import java.util.Map;
import java.util.Optional;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.StorageSpec.Driver;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ValueOrigin;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;

/**
 * Rejects a spec change that would switch the storage driver by accident. If cluster.yml sets no
 * driver, the default depends on the number of nodes, so deleting a failed node could silently turn
 * replicated volumes into local ones.
 */
public final class StorageDriverChangeCheck {
  private static final KeyPath DRIVER = KeyPath.ROOT.key("storage").key("driver");

  private StorageDriverChangeCheck() {}

  /**
   * Returns an error if the given cluster.yml would implicitly switch replicated volumes to the
   * local driver.
   */
  public static Optional<InvalidValueException> check(
      Ledger ledger, ClusterSpec before, String yaml) {
    return before.storage().driver() == Driver.GLUSTER
            && ClusterYaml.parse("cluster.yml", yaml)
                instanceof ClusterSpecResult.Valid(var next, var origins)
            && next.storage().driver() == Driver.LOCAL
            && origins.of(DRIVER).filter(ValueOrigin.Default.class::isInstance).isPresent()
        ? replicated(ledger)
            .map(volume -> new InvalidValueException(message(volume), remedy(before, next)))
        : Optional.empty();
  }

  private static Optional<VolumeName> replicated(Ledger ledger) {
    return ledger.volumes().entrySet().stream()
        .filter(volume -> volume.getValue() instanceof VolumeRecord.Created)
        .map(Map.Entry::getKey)
        .findFirst();
  }

  private static String message(VolumeName volume) {
    return "volume %s is replicated, but with fewer than three nodes the default storage driver changes to local"
        .formatted(volume);
  }

  private static String remedy(ClusterSpec before, ClusterSpec next) {
    return before.nodes().keySet().stream()
        .filter(node -> !next.nodes().containsKey(node))
        .findFirst()
        .map(StorageDriverChangeCheck::removalRemedy)
        .orElse("keep storage: {driver: gluster} in cluster.yml");
  }

  private static String removalRemedy(NodeName removed) {
    return "keep "
        + removed
        + " in cluster.yml until you have replaced it (pcctl node replace "
        + removed
        + "), or add another node first and then run: pcctl node rm "
        + removed;
  }
}
