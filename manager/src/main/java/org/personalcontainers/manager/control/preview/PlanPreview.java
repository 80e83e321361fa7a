package org.personalcontainers.manager.control.preview;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.NodeRemoval;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.step.PredictedState;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.planner.Planner;

/**
 * The predicted reconcile passes until no more steps can be planned.
 *
 * @param passes the plan of each pass
 * @param remaining the final plan, which contains only waiting items
 */
public record PlanPreview(List<Plan> passes, Plan remaining, PlanningInput outcome) {
  /** No plan needs this many passes, so reaching the limit indicates a loop in the planner. */
  private static final int MAX_PASSES = 10_000;

  public PlanPreview {
    passes = List.copyOf(passes);
  }

  public static PlanPreview of(Planner planner, PlanningInput start) {
    List<Plan> passes = new ArrayList<>();
    PlanningInput input = start;
    Plan plan = planner.plan(input);
    while (!plan.steps().isEmpty()) {
      if (passes.size() == MAX_PASSES) {
        throw new IllegalStateException("the plan does not converge: " + plan.steps());
      }
      passes.add(plan);
      input = after(input, plan.steps());
      plan = planner.plan(input);
    }
    return new PlanPreview(passes, plan, input);
  }

  /** Returns the input once the steps are done. The nodes that they affect have no running jobs. */
  static PlanningInput after(PlanningInput input, List<Step> steps) {
    PredictedState state = new PredictedState(input.statuses(), input.ledger(), input.stacks());
    steps.forEach(step -> step.predict(state));
    TreeMap<NodeName, Observation> observations = new TreeMap<>(input.observations());
    for (NodeName node : input.observations().keySet()) {
      state
          .updatedStatus(node)
          .ifPresent(
              status -> observations.put(node, new Observation.Reachable(status, List.of())));
    }
    return new PlanningInput(
        WriteLedger.findReplacement(steps)
            .map(entry -> new NodeRemoval(input.spec(), input.ledger(), entry.oldNode()))
            .map(NodeRemoval::remainingSpec)
            .orElse(input.spec()),
        observations,
        state.ledger(),
        input.stacks(),
        input.certificates(),
        input.raftMembers());
  }
}
