package org.personalcontainers.core.operation;

import org.personalcontainers.core.operation.MaintenanceTask.MaintainNodes;
import org.personalcontainers.core.operation.WorkloadTask.Backup;

/**
 * Decides which operations can work at the same time. Two whose scopes overlap cannot, and none
 * works while a node is drained. A backup gives way to more urgent work: it returns to the queue.
 */
final class OperationExclusion {
  private OperationExclusion() {}

  /** Returns whether the task cannot enter its phase while the other one is running. */
  static boolean waitsFor(OperationTask task, OperationTask other) {
    return switch (task) {
      case Backup backup when other instanceof Backup rival ->
          excludes(backup, rival) && !yields(rival, backup);
      case Backup _ when other instanceof MaintainNodes maintenance -> maintenance.drains();
      case MaintainNodes maintenance when maintenance.drains() -> delaysDrain(other);
      case MaintainNodes maintenance when maintenance.phase() == MaintainNodes.Phase.MIGRATE ->
          other instanceof Backup || delaysDrain(other);
      default -> occupies(other, task.scope());
    };
  }

  /** Returns whether a backup that has begun must return to the queue because of the task. */
  static boolean interrupts(OperationTask task, Backup backup) {
    return backup.hasBegun()
        && switch (task) {
          case Backup rival -> rival.hasBegun() && excludes(rival, backup) && yields(backup, rival);
          case MaintainNodes maintenance -> maintenance.drains() && !delaysDrain(backup);
          case MaintenanceTask.ShutDown _ -> !delaysDrain(backup);
          default -> backup.scope().overlaps(task.scope()) && !occupies(backup, task.scope());
        };
  }

  static boolean occupies(OperationTask task, OperationScope scope) {
    return task.scope().overlaps(scope)
        && !(task instanceof Backup backup && backup.priority() == Backup.Priority.ROUTINE);
  }

  /** A comparison of copies pauses by itself. */
  static boolean delaysDrain(OperationTask task) {
    return task instanceof Backup backup
        ? backup.hasBegun() && backup.priority() == Backup.Priority.RESTORE
        : !(task instanceof BlockVolumeTask.VerifyCopies);
  }

  private static boolean excludes(Backup first, Backup second) {
    return first.scope().overlaps(second.scope()) || worksAlone(first) || worksAlone(second);
  }

  /** A prune needs the whole repository, and all stacks can need the shared files. */
  private static boolean worksAlone(Backup task) {
    return task.action() instanceof BackupAction.Prune
        || (task.action() instanceof BackupAction.Restore restore && restore.stack().isEmpty());
  }

  /** A prune would delete what an interrupted backup has already sent. */
  private static boolean yields(Backup first, Backup second) {
    return first.hasBegun()
        ? first.priority().compareTo(second.priority()) < 0
        : !(second.action() instanceof BackupAction.Prune
            && first.action() instanceof BackupAction.BackUp);
  }
}
