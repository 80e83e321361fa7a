package org.personalcontainers.manager.control.reconciler;

import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.step.StorageStep;

/**
 * The input and the plan of one reconcile pass.
 *
 * @param at the time on the reconciler's clock
 */
public record ReconcilePass(
    long term, ClusterState state, PlanningInput input, Plan plan, long at) {
  /** Returns the number of files that the planned heal steps cover. */
  int pendingHeals() {
    return plan.steps().stream()
        .filter(StorageStep.HealVolume.class::isInstance)
        .map(StorageStep.HealVolume.class::cast)
        .mapToInt(heal -> input.pendingHeals(heal.volume()).orElse(0))
        .sum();
  }
}
