package org.personalcontainers.manager.workload.deploy;

import java.util.Optional;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.operation.WorkloadTask;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.workload.stack.BackupCoverage;
import org.personalcontainers.manager.workload.stack.StackData;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackStateLookup;

/** The backup that is made before a stack with data gets another version. */
public record BackupBeforeUpdate(ApiContext context, StackName name) {
  /** Returns whether the next revision is another version of a stack that has data. */
  boolean isNeeded(StackRevision next) {
    return new StackStateLookup(context, name)
            .effectiveRevision()
            .filter(current -> !current.isSameVersion(next))
            .isPresent()
        && hasDataToBackUp();
  }

  /** Returns false unless backups are set up. */
  public boolean hasDataToBackUp() {
    ClusterState state = context.state();
    BackupCoverage coverage = new BackupCoverage(new StackData(state, StackRepository.of(context)));
    return state.spec().backup().filter(backup -> !backup.paused()).isPresent()
        && new StackStateLookup(context, name)
            .effectiveRevision()
            .filter(current -> !coverage.of(name, current, true).parts().isEmpty())
            .isPresent();
  }

  OperationTask task(StackRevision revision) {
    return new WorkloadTask.Backup(
        new BackupAction.BackUp(
            Optional.of(name),
            // A later rollback with data must not return to the version that this one leaves.
            revision.causeKind() == StackRevision.CauseKind.ROLLBACK
                ? BackupAction.Reason.MANUAL
                : BackupAction.Reason.UPDATE,
            Optional.of(revision.number())));
  }

  /** Returns the backup that deploys the pending revision when it has succeeded. */
  public OperationTask taskOfPending() {
    return task(
        StackRepository.of(context)
            .pending(name)
            .orElseThrow(new StackStateLookup(context, name)::notFound));
  }

  /** Records an event, because no user reads the warnings of an automatic update. */
  public String reportSkipped(String cause, RequestContext apiRequest) {
    String message = "stack %s was updated without a backup, because %s".formatted(name, cause);
    context.recordEvent(
        apiRequest, EventType.BACKUP_SKIPPED, EventSubject.Kind.STACK.named(name), message);
    return message;
  }
}
