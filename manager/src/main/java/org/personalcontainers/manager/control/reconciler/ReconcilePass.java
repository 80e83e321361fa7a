package org.personalcontainers.manager.control.reconciler;

import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.step.VolumeStep;

/**
 * The input and the plan of one reconcile pass.
 *
 * @param at the time on the reconciler's clock
 */
public record ReconcilePass(
    long term, ClusterState state, PlanningInput input, Plan plan, long at) {
  /** Returns whether the plan waits for a job, whose agent reports each change at once. */
  boolean awaitsJob() {
    return plan.awaitsOnlyOperations()
        && input.statuses().values().stream()
            .flatMap(node -> node.jobs().stream())
            .anyMatch(job -> job.status() instanceof JobStatus.Running);
  }

  /** Returns the number of files that the planned heal steps cover. */
  int pendingHeals() {
    return plan.steps().stream()
        .filter(VolumeStep.HealVolume.class::isInstance)
        .map(VolumeStep.HealVolume.class::cast)
        .mapToInt(heal -> input.pendingHeals(heal.volume()).orElse(0))
        .sum();
  }
}
