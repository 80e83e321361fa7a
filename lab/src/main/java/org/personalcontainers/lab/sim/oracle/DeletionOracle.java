package org.personalcontainers.lab.sim.oracle;

import java.util.Collection;
import java.util.Optional;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.VolumeTask;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.MountStatus;

/** Checks that the deletion of a volume succeeds and leaves nothing behind. */
public final class DeletionOracle {
  private DeletionOracle() {}

  public static Optional<String> leftover(Ledger ledger, Collection<NodeStatus> machines) {
    for (Operation operation : ledger.operations().all()) {
      if (operation.task() instanceof VolumeTask.DeleteVolume(VolumeName volume)) {
        return operation.state() != Operation.State.SUCCEEDED
                || ledger.volumes().containsKey(volume)
            ? Optional.of(operation.toString())
            : machines.stream()
                .filter(status -> has(status, volume))
                .findFirst()
                .map(NodeStatus::toString);
      }
    }
    return Optional.empty();
  }

  private static boolean has(NodeStatus status, VolumeName volume) {
    return !status.jobs().isEmpty()
        || status.volumes().ifKnown().filter(volumes -> volumes.containsKey(volume)).isPresent()
        || status
            .bricks()
            .ifKnown()
            .map(roots -> roots.get(volume))
            .filter(root ->
                root.bricks().values().stream().anyMatch(BrickContent.Claimed.class::isInstance))
            .isPresent()
        || status.mounts().ifKnown().stream()
            .flatMap(mounts -> mounts.values().stream())
            .anyMatch(mount ->
                mount.source().equals(new MountStatus.Source.Volume(volume))
                    || mount.health() == MountStatus.Health.DEAD);
  }
}
