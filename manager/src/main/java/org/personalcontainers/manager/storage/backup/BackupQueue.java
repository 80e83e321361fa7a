package org.personalcontainers.manager.storage.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.operation.BackupProgress;
import org.personalcontainers.core.operation.MaintenanceTask;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.Operations;
import org.personalcontainers.core.operation.WorkloadTask.Backup;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.value.StackName;

/**
 * Decides which operation on the repository begins next. Short ones run in turn, because each needs
 * memory. A long one lets the next one begin beside it, and a more urgent one never waits for it.
 */
record BackupQueue(Operations operations, PlanningInput input, Instant now) {
  private static final Duration START_TIME = Duration.ofMinutes(2);

  /** The second operation begins after this time, and each further one after four times as long. */
  private static final Duration HEAD_START = Duration.ofSeconds(15);

  boolean isNext(Operation operation) {
    return operations.running().stream()
        .filter(it -> it.task() instanceof Backup task && !task.hasBegun() && canBegin(it, task))
        .min(
            Comparator.comparing((Operation it) -> ((Backup) it.task()).priority())
                .reversed()
                .thenComparing(Operation::id))
        .equals(Optional.of(operation));
  }

  private boolean canBegin(Operation operation, Backup task) {
    List<Instant> starts =
        operations.running(Backup.class).stream()
            .filter(other -> other.priority().compareTo(task.priority()) >= 0)
            .flatMap(other -> other.progress().stream())
            .map(BackupProgress::startedAt)
            .toList();
    Duration delay = HEAD_START.multipliedBy(1L << (2 * Math.clamp(starts.size() - 1, 0, 8)));
    return (operation.approved()
            || !(task.action() instanceof BackupAction.Restore restore && restore.replaces()))
        && operations.conflictWith(operation).isEmpty()
        && !awaitsStart(task)
        && starts.stream()
            .allMatch(start -> Duration.between(start, now).abs().compareTo(delay) >= 0);
  }

  /**
   * A database can be copied only on the node of its service. After an operation that has stopped
   * the stack, that node is not known yet.
   */
  private boolean awaitsStart(Backup task) {
    return task.action() instanceof BackupAction.BackUp
        && task.priority() == Backup.Priority.ROUTINE
        && task.action().stack().filter(this::isStarting).isPresent()
        && operations.all().stream().anyMatch(it -> hasJustStopped(it, task));
  }

  private boolean isStarting(StackName stack) {
    return input.stacks().get(stack) instanceof DesiredStack.Running
        && input
            .observedStack(stack)
            .filter(it ->
                it.services().values().stream()
                    .allMatch(service -> service.running() >= service.desired()))
            .isEmpty();
  }

  private boolean hasJustStopped(Operation other, Backup task) {
    boolean hasJustEnded =
        other
            .finishedAt()
            .filter(end -> Duration.between(end, now).abs().compareTo(START_TIME) < 0)
            .isPresent();
    return switch (other.task()) {
      case MaintenanceTask.MaintainNodes maintenance ->
          other.isRunning()
              ? maintenance.phase() == MaintenanceTask.MaintainNodes.Phase.HEAL
              : hasJustEnded;
      case MaintenanceTask.ShutDown _ -> hasJustEnded;
      case Backup backup when backup.priority() != Backup.Priority.RESTORE -> false;
      default -> hasJustEnded && other.task().scope().overlaps(task.scope());
    };
  }
}
