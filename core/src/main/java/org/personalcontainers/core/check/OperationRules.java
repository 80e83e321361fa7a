package org.personalcontainers.core.check;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.ledger.BrickLocation;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationScope;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.VolumeName;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.step.WriteLedger;

/**
 * Checks that jobs run only for running operations, that destructive jobs run only for approved
 * ones, and that only an operation deletes a volume or removes a node.
 */
record OperationRules(ValidationContext context, ViolationCollector violations) {
  void check(Step step) {
    if (step instanceof HostStep.StartJob start) {
      Optional<Operation> operation =
          context.ledger().operations().get(start.id().operation()).filter(Operation::isRunning);
      if (operation.isEmpty()) {
        violations.add(PlanInvariant.NOT_IN_LEDGER, step, "the operation is not running");
      } else if (start.impact().needsApproval() && !operation.get().approved()) {
        violations.add(PlanInvariant.UNAPPROVED, step, "the operation is not approved");
      }
    }
    switch (step) {
      case HostStep.StartJob(_, _, BackgroundJob.UnmountVolume job) ->
          requireDeletion(step, job.volume());
      case StorageStep.DeleteVolume delete -> requireDeletion(step, delete.volume());
      case HostStep.StartJob(_, _, BackgroundJob.DeleteBrick job) ->
          requireDeleted(step, job.volume());
      case WriteLedger(LedgerEntry.VolumeDeleted(VolumeName volume)) ->
          requireDeleted(step, volume);
      case HostStep.StartJob(_, JobId id, BackgroundJob.OverwriteVersions job) ->
          new SplitBrainRules(context, violations).check(step, id, job);
      case WriteLedger(LedgerEntry.NodeReplaced replaced) -> requireReplaced(step, replaced);
      default -> {}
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
  }

  private void requireDeletion(Step step, VolumeName volume) {
    if (context.spec().storage().volumes().containsKey(volume)) {
      violations.add(PlanInvariant.PRECONDITION_NOT_MET, step, "the volume is in the spec");
    }
    if (context
        .ledger()
        .operations()
        .runningOn(volume)
        .filter(operation -> operation.task() instanceof OperationTask.DeleteVolume)
        .filter(Operation::approved)
        .isEmpty()) {
      violations.add(PlanInvariant.UNAPPROVED, step, "no approved operation deletes the volume");
    }
  }

  private void requireDeleted(Step step, VolumeName volume) {
    requireDeletion(step, volume);
    for (NodeName node : context.spec().nodes().keySet()) {
      if (context
          .status(node)
          .flatMap(status -> status.volumes().ifKnown())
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
