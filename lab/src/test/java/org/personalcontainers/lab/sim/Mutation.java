package org.personalcontainers.lab.sim;

import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.manager.control.reconciler.PlanFunction;

/**
 * A deliberate planner bug, created by changing the planner's input or output.
 *
 * @param caughtBy the invariant that must detect it
 */
record Mutation(String name, Mutator mutator, String caughtBy) {
  /** Wraps the real planner and distorts its input or output. */
  @FunctionalInterface
  interface Mutator {
    Plan plan(PlanFunction planner, PlanningInput input);
  }

  PlanFunction applyTo(PlanFunction planner) {
    return input -> mutator.plan(planner, input);
  }

  @Override
  public String toString() {
    return name;
  }
}
