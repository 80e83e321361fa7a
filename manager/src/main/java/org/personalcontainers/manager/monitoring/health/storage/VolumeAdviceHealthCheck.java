package org.personalcontainers.manager.monitoring.health.storage;

import java.util.List;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;
import org.personalcontainers.manager.monitoring.health.check.VolumeState;

/** Gives advice on volumes that work, but put data at risk. */
public final class VolumeAdviceHealthCheck implements HealthCheck {
  private static final int NODES_FOR_REPLICATION = 3;

  @Override
  public void check(HealthInput input, FindingCollector findings) {
    int nodes = input.cluster().spec().nodes().size();
    for (VolumeState volume : VolumeState.all(input)) {
      checkPendingHeals(volume, findings);
      boolean isChanging =
          input.cluster().ledger().operations().runningOn(volume.name()).isPresent();
      if (nodes >= NODES_FOR_REPLICATION
          && !isChanging
          && (volume.isLocal() || volume.bricks().size() == 1)) {
        findings.info(
            FindingCode.VOLUME_NOT_REPLICATED,
            volume.subject(),
            ("Volume \"%s\" is not replicated, although the cluster has %d nodes. Each file exists"
                    + " on only one node.")
                .formatted(volume.name(), nodes),
            volume.isLocal()
                ? "To replicate it, run: pcctl volume replicate " + volume.name()
                : "To replicate it, set replicas: 3 with: pcctl cluster edit");
      }
      if (nodes < NODES_FOR_REPLICATION && !volume.isLocal() && volume.bricks().size() == 1) {
        findings.info(
            FindingCode.VOLUME_NOT_REPLICATED,
            volume.subject(),
            "Volume \"%s\" has no redundancy. Its only copy is on %s."
                .formatted(volume.name(), volume.bricks().getFirst().node()),
            "Add nodes until there are three. With replicas: 3, the volume is then replicated automatically.");
      }
      List<String> databases =
          volume
              .brickHealth()
              .flatMap(brick -> brick.databases().stream())
              .distinct()
              .sorted()
              .map(path -> volume.spec().mount() + path)
              .toList();
      if (!databases.isEmpty()) {
        findings.info(
            FindingCode.DATABASE_ON_SHARED_VOLUME,
            volume.subject(),
            ("Shared volume \"%s\" contains SQLite or PostgreSQL data: %s. Databases are slow on"
                    + " GlusterFS and can be corrupted.")
                .formatted(volume.name(), VolumeState.describePaths(databases, databases.size())),
            "To move the directory that the service mounts to a block volume, run: pcctl volume move DIRECTORY --to block");
      }
    }
  }

  /**
   * Only the bricks tell a backlog from files that are being written. Counting can take minutes.
   */
  private static void checkPendingHeals(VolumeState volume, FindingCollector findings) {
    boolean mayBePending =
        volume
            .input()
            .cluster()
            .volume(volume.name())
            .filter(GlusterVolume::allBricksOnline)
            .filter(found ->
                found
                    .pendingHeals()
                    .ifKnown()
                    .map(count -> count > 0 && volume.brickHealth().findAny().isEmpty())
                    .orElse(true))
            .isPresent();
    if (mayBePending
        && volume.bricks().stream().noneMatch(brick -> findings.explainsOutageOf(brick.node()))
        && !findings.has(
            FindingCode.QUORUM_LOST, FindingCode.NETWORK_PARTITION, FindingCode.PORT_BLOCKED)
        && findings.all().stream().noneMatch(finding -> finding.concerns(volume.subject()))) {
      findings.info(
          FindingCode.HEAL_PENDING,
          volume.subject(),
          "Volume \"%s\" may have files pending heal. ".formatted(volume.name()),
          "Before you power off a node, run: pcctl node safe NODE");
    }
  }
}
