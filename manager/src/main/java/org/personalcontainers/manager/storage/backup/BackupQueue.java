package org.personalcontainers.manager.storage.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.operation.BackupProgress;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationTask.Backup;
import org.personalcontainers.core.operation.Operations;

/**
 * Decides which operation on the repository begins next. Short ones run in turn, because each needs
 * memory. A long one lets the next one begin beside it, and a more urgent one never waits for it.
 */
record BackupQueue(Operations operations, Instant now) {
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
        && starts.stream()
            .allMatch(start -> Duration.between(start, now).abs().compareTo(delay) >= 0);
  }
}
