package org.personalcontainers.manager.monitoring.health;

import static org.personalcontainers.core.health.FindingCode.OPERATION_FAILED;

import java.time.Duration;
import java.util.Optional;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.operation.MaintenanceTask;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.Operations;
import org.personalcontainers.core.operation.WorkloadTask;
import org.personalcontainers.core.plan.DeferredChange;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;

/**
 * Reports failed operations: as a warning while the cluster differs from the spec because of one,
 * and otherwise as information for a day.
 */
final class OperationHealthCheck implements HealthCheck {
  private static final Duration INFO_DURATION = Duration.ofDays(1);

  @Override
  public void check(HealthInput input, FindingCollector findings) {
    Operations operations = input.cluster().ledger().operations();
    for (Operation operation : operations.all()) {
      if (operation.state() == Operation.State.FAILED
          && !operation.retried()
          && !(operation.task() instanceof WorkloadTask.Backup backup
              && (backup.writes() || backup.priority() != WorkloadTask.Backup.Priority.RESTORE))
          && operations.latestLike(operation.task()).equals(Optional.of(operation))) {
        check(operation, input, findings);
      }
    }
  }

  private static void check(Operation failed, HealthInput input, FindingCollector findings) {
    boolean required =
        failed.task() instanceof MaintenanceTask.MaintainNodes
            || input.plan().waiting().stream()
                .anyMatch(item ->
                    item.reason() instanceof Reason.NeedsOperator needs
                        && needs.retry().equals(Optional.of(failed.id())));
    if (required
        || failed.finishedAt().filter(input.now().minus(INFO_DURATION)::isBefore).isPresent()) {
      findings.add(
          OPERATION_FAILED,
          required ? Severity.WARNING : Severity.INFO,
          EventSubject.Kind.OPERATION.named(failed.id()),
          "Operation %s (%s) failed: %s."
              .formatted(
                  failed.id(),
                  failed.task().description(),
                  failed.message().orElse("unknown error")),
          required
              ? "Fix the cause, then run: pcctl operation retry " + failed.id()
              : "Fix the cause, then start it again. For details, run: pcctl operation show "
                  + failed.id());
    }
  }

  /** Returns whether the waiting item only asks for a retry that this check has reported. */
  static boolean explains(DeferredChange item, FindingCollector findings) {
    return item.reason() instanceof Reason.NeedsOperator needs
        && needs
            .retry()
            .filter(id -> findings.has(EventSubject.Kind.OPERATION.named(id), OPERATION_FAILED))
            .isPresent();
  }
}
