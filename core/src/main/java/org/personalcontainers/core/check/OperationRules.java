package org.personalcontainers.core.check;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.operation.BackupJob;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.operation.DataTask;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.operation.MaintenanceTask;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationScope;
import org.personalcontainers.core.operation.VolumeTask;
import org.personalcontainers.core.operation.WorkloadTask;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.HostStep.StartJob;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.VolumeStep;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;

/**
 * Checks that jobs run only for running operations, that destructive jobs run only for approved
 * ones, and that only an operation deletes a volume or removes a node.
 */
record OperationRules(ValidationContext context, ViolationCollector violations) {
  void check(Step step) {
    if (step instanceof StartJob start) {
      Optional<Operation> operation =
          context.ledger().operations().get(start.id().operation()).filter(Operation::isRunning);
      if (operation.isEmpty()) {
        violations.add(PlanInvariant.NOT_IN_LEDGER, step, "the operation is not running");
      } else if (start.impact().needsApproval() && !operation.get().approved()) {
        violations.add(PlanInvariant.UNAPPROVED, step, "the operation is not approved");
      }
    }
    switch (step) {
      case StartJob(_, _, BackgroundJob.UnmountVolume job) -> requireDeletion(step, job.volume());
      case VolumeStep.DeleteVolume delete -> requireDeletion(step, delete.volume());
      case StartJob(_, _, BackgroundJob.DeleteBrick job) -> requireDeleted(step, job.volume());
      case WriteLedger(LedgerEntry.VolumeDeleted(VolumeName volume)) ->
          requireDeleted(step, volume);
      case StartJob(_, JobId id, BackgroundJob.OverwriteVersions job) ->
          new SplitBrainRules(context, violations).check(step, id, job);
      case WriteLedger(LedgerEntry.NodeReplaced replaced) -> requireReplaced(step, replaced);
      case StartJob(_, _, BackgroundJob.DeleteFiles(var location)) ->
          requireDataDeletion(step, location);
      case WriteLedger(LedgerEntry.BlockDeleted(var volume)) ->
          requireDataDeletion(step, new DataLocation.Block(volume));
      case StartJob(var node, _, BackgroundJob.CopyFiles(var from, var to, _)) ->
          requireStoppedStack(step, new DataTask.MoveData.Copy(node, from, to));
      case StartJob(_, JobId id, BackgroundJob.Backup(BackupJob.RestorePart _, _)) ->
          requireRestore(step, id);
      case StartJob(var node, _, BackgroundJob.PowerOff job) -> requireShutdown(step, node, job);
      default -> {}
    }
  }

  private void requireShutdown(Step step, NodeName node, BackgroundJob.PowerOff job) {
    if (context.ledger().operations().running(MaintenanceTask.ShutDown.class).stream()
        .noneMatch(task -> !task.isReversible() && job.bootId().equals(task.bootIds().get(node)))) {
      violations.add(PlanInvariant.NOT_IN_LEDGER, step, "no shutdown powers off the node");
    }
  }

  private void requireRestore(Step step, JobId id) {
    Operation operation = context.ledger().operations().get(id.operation()).orElse(null);
    if (operation == null
        || !(operation.task() instanceof WorkloadTask.Backup(BackupAction.Restore restore, _))
        || (restore.replaces() && !operation.approved())) {
      violations.add(PlanInvariant.UNAPPROVED, step, "no approved operation restores the data");
    } else if (restore.stack().filter(stack -> !isAbsent(stack)).isPresent()) {
      violations.add(PlanInvariant.PRECONDITION_NOT_MET, step, "the stack may be running");
    }
  }

  private boolean isAbsent(StackName stack) {
    return context
        .swarm()
        .flatMap(swarm -> swarm.stacks().ifKnown())
        .filter(stacks -> !stacks.containsKey(stack))
        .isPresent();
  }

  private void requireDataDeletion(Step step, DataLocation location) {
    if (context.ledger().operations().running().stream()
        .noneMatch(operation ->
            operation.approved()
                && operation.task() instanceof DataTask.DeleteData task
                && task.locations().contains(location))) {
      violations.add(PlanInvariant.UNAPPROVED, step, "no approved operation deletes the data");
    }
    if (location instanceof DataLocation.Block(var volume)
        && context.ledger().blocks().holder(volume).isPresent()) {
      violations.add(PlanInvariant.PRECONDITION_NOT_MET, step, "a node holds the volume");
    }
  }

  private void requireStoppedStack(Step step, DataTask.MoveData.Copy copy) {
    if (context.ledger().operations().running(DataTask.MoveData.class).stream()
        .filter(task -> task.copies().contains(copy))
        .filter(task -> task.phase() == DataTask.Phase.WORKING)
        .noneMatch(task -> isAbsent(task.stack()))) {
      violations.add(PlanInvariant.PRECONDITION_NOT_MET, step, "the stack may be running");
    }
  }

  private void requireReplaced(Step step, LedgerEntry.NodeReplaced entry) {
    OperationScope scope = new OperationScope.OfNode(entry.oldNode());
    if (context.ledger().operations().running().stream()
        .noneMatch(
            running -> running.id().equals(entry.id()) && running.task().scope().equals(scope))) {
      violations.add(PlanInvariant.NOT_IN_LEDGER, step, "no operation replaces the node");
    }
    if (context.ledger().hasBrickOn(entry.oldNode())) {
      violations.add(PlanInvariant.BRICK_MAY_HOLD_DATA, step, "the node still has a brick");
    }
    if (!context.ledger().blocks().heldBy(entry.oldNode()).isEmpty()) {
      violations.add(PlanInvariant.PRECONDITION_NOT_MET, step, "the node holds a block volume");
    }
  }

  private void requireDeletion(Step step, VolumeName volume) {
    if (context.spec().storage().volumes().containsKey(volume)) {
      violations.add(PlanInvariant.PRECONDITION_NOT_MET, step, "the volume is in the spec");
    }
    if (context
        .ledger()
        .operations()
        .runningOn(volume)
        .filter(operation -> operation.task() instanceof VolumeTask.DeleteVolume)
        .filter(Operation::approved)
        .isEmpty()) {
      violations.add(PlanInvariant.UNAPPROVED, step, "no approved operation deletes the volume");
    }
  }

  private void requireDeleted(Step step, VolumeName volume) {
    requireDeletion(step, volume);
    for (NodeName node : context.spec().nodes().keySet()) {
      if (context
          .known(node, NodeStatus::volumes)
          .filter(volumes -> volumes.containsKey(volume))
          .isPresent()) {
        violations.add(PlanInvariant.BRICK_MAY_HOLD_DATA, step, node + " still has the volume");
      }
    }
  }

  /** Checks that versions of files are overwritten only after they are saved. */
  private record SplitBrainRules(ValidationContext context, ViolationCollector violations) {
    void check(Step step, JobId id, BackgroundJob.OverwriteVersions job) {
      List<NodeName> copies = dataNodes(job.volume());
      if (!job.files().stream().allMatch(file -> copies.contains(file.keep()))) {
        violations.add(PlanInvariant.PRECONDITION_NOT_MET, step, "a chosen node has no full copy");
      }
      for (NodeName node : copies) {
        boolean saved =
            context
                .status(node)
                .flatMap(status -> status.job(new JobId(id.operation(), "save")))
                .filter(JobStatus.Succeeded.class::isInstance)
                .isPresent();
        if (!saved && job.files().stream().anyMatch(file -> !file.keep().equals(node))) {
          violations.add(
              PlanInvariant.BRICK_MAY_HOLD_DATA, step, node + " has not saved its versions");
        }
      }
    }

    /** The arbiter is the last brick. */
    private List<NodeName> dataNodes(VolumeName name) {
      if (!(context.ledger().volumes().get(name) instanceof VolumeRecord.Created created)) {
        return List.of();
      }
      int arbiters =
          context.statuses().stream()
              .flatMap(status -> status.volumes().ifKnown().stream())
              .flatMap(volumes -> Stream.ofNullable(volumes.get(name)))
              .mapToInt(GlusterVolume::arbiters)
              .max()
              .orElse(0);
      return created.bricks().stream()
          .limit(created.bricks().size() - arbiters)
          .map(BrickLocation::node)
          .toList();
    }
  }
}
