package org.personalcontainers.manager.control.operation;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.operation.BackupProgress;
import org.personalcontainers.core.operation.BlockVolumeTask;
import org.personalcontainers.core.operation.ClusterTask;
import org.personalcontainers.core.operation.DataTask;
import org.personalcontainers.core.operation.MaintenanceTask;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationProgress;
import org.personalcontainers.core.operation.OperationScope;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.operation.VolumeTask;
import org.personalcontainers.core.operation.WorkloadTask;
import org.personalcontainers.core.plan.DeferredChange;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.OperationSteps;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.preview.PlanView;

/** Builds the API representation of operations. The plan supplies their progress. */
public record OperationView(Ledger ledger, Plan plan) {
  public List<OperationList.Item> all() {
    return ledger.operations().all().stream().map(this::of).toList();
  }

  public List<OperationList.Item> running() {
    return ledger.operations().running().stream().map(this::of).toList();
  }

  private static OperationList.Kind kind(OperationTask task) {
    return switch (task) {
      case VolumeTask.HealFiles _ -> OperationList.Kind.HEAL_FILES;
      case VolumeTask.ResolveSplitBrain _ -> OperationList.Kind.RESOLVE_SPLIT_BRAIN;
      case VolumeTask.DeleteVolume _, DataTask.DeleteData _ -> OperationList.Kind.DELETE_VOLUME;
      case BlockVolumeTask.MoveBlockVolume _, DataTask.MoveData _ -> OperationList.Kind.MOVE_VOLUME;
      case VolumeTask.ReplicateVolume _ -> OperationList.Kind.REPLICATE_VOLUME;
      case VolumeTask.ChangeBricks _ -> OperationList.Kind.CHANGE_BRICKS;
      case ClusterTask.SwitchStorageTls _ -> OperationList.Kind.SWITCH_STORAGE_TLS;
      case MaintenanceTask.MaintainNodes _ -> OperationList.Kind.MAINTAIN_NODES;
      case BlockVolumeTask.VerifyCopies _ -> OperationList.Kind.VERIFY_VOLUME;
      case DataTask.ResolveCopies _ -> OperationList.Kind.RESOLVE_VOLUME;
      case BlockVolumeTask.PrepareVolume _ -> OperationList.Kind.PREPARE_VOLUME;
      case WorkloadTask.PullImages _ -> OperationList.Kind.PULL_IMAGES;
      case MaintenanceTask.ShutDown _ -> OperationList.Kind.SHUT_DOWN;
      case ClusterTask.SelfTest _ -> OperationList.Kind.SELF_TEST;
      case WorkloadTask.Rebalance _ -> OperationList.Kind.REBALANCE;
      case MaintenanceTask.ReplaceNode _ -> OperationList.Kind.REPLACE_NODE;
      case ClusterTask.RecoverCluster _ -> OperationList.Kind.RECOVER_CLUSTER;
      case WorkloadTask.Backup(var action, _) ->
          switch (action) {
            case BackupAction.BackUp _ -> OperationList.Kind.BACK_UP;
            case BackupAction.Restore _, BackupAction.RestoreFile _ -> OperationList.Kind.RESTORE;
            case BackupAction.TestRestore _ -> OperationList.Kind.TEST_RESTORE;
            case BackupAction.Prune _ -> OperationList.Kind.PRUNE_BACKUPS;
          };
    };
  }

  public OperationList.Item of(Operation operation) {
    Set<PlanSubject> subjects = new HashSet<>(Set.of(OperationSteps.subject(operation)));
    Optional<OperationProgress> progress = Optional.empty();
    // The plan omits a comparison, because the cluster is converged meanwhile.
    if (operation.isRunning()
        && operation.task() instanceof BlockVolumeTask.VerifyCopies(var volumes, var position)) {
      progress =
          Optional.of(
              new OperationProgress(
                  ledger.operations().blocking().stream()
                      .findFirst()
                      .map(other -> "waiting for operation " + other.id())
                      .orElse("comparing the copies of volume " + volumes.get(position.volume())),
                  position.shard(),
                  position.shards()));
    }
    List<DeferredChange> items = operation.isRunning() ? plan.waiting() : List.of();
    for (DeferredChange item : items.reversed()) {
      if (item.reason() instanceof Reason.InProgress(var id, String phase, long done, long total)
          && id.equals(operation.id())) {
        subjects.add(item.subject());
        progress = Optional.of(new OperationProgress(phase, done, total));
      }
    }
    List<PlanResponse.Wait> waiting =
        PlanView.waits(new Plan(List.of(), items)).stream()
            .filter(wait -> subjects.contains(wait.subject()))
            .filter(wait -> wait.kind() != PlanResponse.Kind.OPERATION)
            .filter(wait -> wait.kind() != PlanResponse.Kind.UNMANAGED)
            .toList();
    boolean cancelable = operation.isRunning() && ledger.canCancel(operation.task());
    return new OperationList.Item(
        operation.id(),
        kind(operation.task()),
        operation.task().description(),
        operation.task().volume(),
        operation.state(),
        operation.requestedBy(),
        operation.revision(),
        operation.startedAt(),
        operation.finishedAt(),
        progress,
        operation.message(),
        cancelable,
        waiting,
        Integer.toHexString(
            List.of(operation, progress, waiting, cancelable).toString().hashCode()),
        operation.task().scope() instanceof OperationScope.OfStack(StackName stack)
            ? Optional.of(stack)
            : Optional.empty(),
        operation.task() instanceof WorkloadTask.Backup task
            ? task.progress().map(BackupProgress::finishedParts).orElse(List.of())
            : List.of(),
        operation.task() instanceof DataTask.DeleteData task ? task.locations() : List.of(),
        operation.task() instanceof WorkloadTask.PullImages task
            ? task.backup()
            : Optional.empty());
  }
}
