package org.personalcontainers.manager.control.reconciler;

import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;

/** Computes a plan. Must be pure and fast. */
@FunctionalInterface
public interface PlanFunction {
  Plan plan(PlanningInput input);
}
