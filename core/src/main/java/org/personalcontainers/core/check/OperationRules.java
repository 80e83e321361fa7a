package org.personalcontainers.core.check;

import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.VolumeName;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.step.WriteLedger;

/**
 * Checks that jobs run only for running operations, and that only an approved operation deletes a
 * volume.
 */
record OperationRules(ValidationContext context, ViolationCollector violations) {
  void check(Step step) {
    if (step instanceof HostStep.StartJob start
        && !context.ledger().operations().isRunning(start.id().operation())) {
      violations.add(PlanInvariant.NOT_IN_LEDGER, step, "the operation is not running");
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
      default -> {}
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
}
