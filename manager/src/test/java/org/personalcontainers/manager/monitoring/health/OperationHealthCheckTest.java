package org.personalcontainers.manager.monitoring.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.Operations;
import org.personalcontainers.core.operation.VolumeTask;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;

class OperationHealthCheckTest {
  private final HealthInputs inputs = HealthInputs.healthy();

  private void fail(Instant at) {
    inputs
        .cluster()
        .change(state -> {
          Operations started =
              state
                  .ledger()
                  .operations()
                  .withStarted(new VolumeTask.DeleteVolume(new VolumeName("media")), "alice", 1);
          Operation failed =
              started
                  .all()
                  .getLast()
                  .finished(Operation.State.FAILED, Optional.of("target is busy"), 1);
          return new Proposal.Accepted(
              state.with(state.ledger().with(started.with(failed).stamped(at))));
        });
  }

  @Test
  void reportsOnlyLatestFailureOfTask() {
    fail(HealthInputs.NOW);
    fail(HealthInputs.NOW);
    assertEquals(List.of("OPERATION_FAILED operation/2"), inputs.summary());
    assertEquals(Severity.INFO, inputs.findings().getFirst().severity());
  }

  @Test
  void ignoresOldFailureThatBlocksNothing() {
    fail(HealthInputs.NOW.minus(Duration.ofDays(2)));
    assertEquals(List.of(), inputs.summary());
  }
}
