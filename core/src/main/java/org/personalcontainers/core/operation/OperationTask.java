package org.personalcontainers.core.operation;

import java.util.Optional;
import org.personalcontainers.core.operation.OperationScope.OfVolume;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.VolumeName;

/** What an operation does: its type, targets and parameters. It is stored in the ledger. */
public sealed interface OperationTask
    permits VolumeTask, BlockVolumeTask, DataTask, WorkloadTask, MaintenanceTask, ClusterTask {
  /** Returns an imperative phrase, such as "delete volume media". */
  String description();

  default OperationScope scope() {
    return switch (this) {
      case VolumeTask.HealFiles task -> new OfVolume(task.name());
      case VolumeTask.ResolveSplitBrain task -> new OfVolume(task.name());
      case VolumeTask.DeleteVolume task -> new OfVolume(task.name());
      case VolumeTask.ReplicateVolume task -> new OfVolume(task.name());
      case VolumeTask.ChangeBricks task -> new OfVolume(task.name());
      case BlockVolumeTask.MoveBlockVolume task -> new OperationScope.OfStack(task.stack());
      case DataTask.MoveData task -> new OperationScope.OfStack(task.stack());
      case BlockVolumeTask.PrepareVolume task -> new OperationScope.OfStack(task.stack());
      case DataTask.ResolveCopies task -> new OperationScope.OfStack(task.stack());
      case WorkloadTask.PullImages task -> new OperationScope.OfStack(task.stack());
      case BlockVolumeTask.VerifyCopies _ -> new OperationScope.OfCopies();
      case DataTask.DeleteData task ->
          task.stack()
              .<OperationScope>map(OperationScope.OfStack::new)
              .orElse(new OperationScope.OfData(task.locations().getFirst()));
      case WorkloadTask.Backup task ->
          task.action()
              .stack()
              .<OperationScope>map(OperationScope.OfStack::new)
              .orElse(new OperationScope.OfRepository());
      case MaintenanceTask.ReplaceNode task -> new OperationScope.OfNode(task.oldNode());
      case MaintenanceTask.MaintainNodes _ -> new OperationScope.OfEachNode();
      case WorkloadTask.Rebalance _ -> new OperationScope.OfTasks();
      case ClusterTask.SelfTest _ -> new OperationScope.OfSelfTest();
      case MaintenanceTask.ShutDown _ -> new OperationScope.OfPower();
      case ClusterTask.SwitchStorageTls _, ClusterTask.RecoverCluster _ ->
          new OperationScope.OfCluster();
    };
  }

  /** Returns the volume, if that is the scope. */
  default Optional<VolumeName> volume() {
    return scope() instanceof OfVolume(VolumeName name) ? Optional.of(name) : Optional.empty();
  }

  /** Returns the stack that must not run in the task's current phase. */
  default Optional<StackName> stoppedStack() {
    return switch (this) {
      case DataTask.MoveData move when move.phase() != DataTask.Phase.PREPARING ->
          Optional.of(move.stack());
      case DataTask.ResolveCopies task -> Optional.of(task.stack());
      case WorkloadTask.Backup(var action, var progress) ->
          progress.filter(BackupProgress::stopsStack).flatMap(_ -> action.stack());
      default -> Optional.empty();
    };
  }

  /** Returns whether the other task has the same type and scope. */
  default boolean isLike(OperationTask other) {
    return getClass().equals(other.getClass()) && scope().equals(other.scope());
  }

  /**
   * Returns whether a planner needs an approval to start it. Prefer this to an approval for a later
   * step, which the user may have to wait hours for.
   */
  default boolean needsApproval() {
    return false;
  }

  /** Returns the task without large parameters that a finished operation does not need. */
  default OperationTask forHistory() {
    return this;
  }
}
