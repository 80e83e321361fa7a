package org.personalcontainers.manager.monitoring.health;

import java.util.List;
import java.util.Map;
import org.personalcontainers.core.health.HealthReport;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.monitoring.health.storage.VolumeDataHealthCheck;

/** Copies the bricks of BRICK_EMPTIED findings to the ledger, so that the planner rebuilds them. */
public record EmptiedBrickRecorder(ApiContext context) {
  public void record(HealthReport report) throws InterruptedException {
    for (Map.Entry<VolumeName, VolumeRecord> volume :
        context.state().ledger().volumes().entrySet()) {
      if (volume.getValue() instanceof VolumeRecord.Created created) {
        List<BrickLocation> emptied =
            created.bricks().stream()
                .filter(brick -> VolumeDataHealthCheck.isReportedEmptied(report.findings(), brick))
                .toList();
        if (!emptied.equals(created.brickChanges().emptied())) {
          context.change(
              StateChangeRequest.writing(new LedgerEntry.BricksEmptied(volume.getKey(), emptied)));
        }
      }
    }
  }
}
