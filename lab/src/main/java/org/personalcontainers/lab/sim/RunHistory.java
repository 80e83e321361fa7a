package org.personalcontainers.lab.sim;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import org.personalcontainers.core.check.PlanValidator;
import org.personalcontainers.core.check.PlanViolation;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.sim.oracle.CreationInvariants;
import org.personalcontainers.lab.sim.oracle.InvariantViolationException;

/** Records a readable trace of a run and stops the run when an invariant is violated. */
final class RunHistory {
  private final Timeline timeline;
  private final Tracing tracing;
  private final List<String> lines = new ArrayList<>();
  private final Map<Long, NodeName> leaders = new HashMap<>();
  private final CreationInvariants creations = new CreationInvariants();
  private int passes;

  /** Whether the trace is recorded. */
  enum Tracing {
    ON,
    OFF
  }

  RunHistory(Timeline timeline, Tracing tracing) {
    this.timeline = timeline;
    this.tracing = tracing;
  }

  List<String> lines() {
    return lines;
  }

  boolean isTracing() {
    return tracing == Tracing.ON;
  }

  int passes() {
    return passes;
  }

  void log(Supplier<String> line) {
    if (tracing == Tracing.ON) {
      lines.add(String.format(Locale.ROOT, "%9.3f s  %s", timeline.now() / 1000.0, line.get()));
    }
  }

  /** Checks that a term has only one leader. */
  void onElected(NodeName node, long term) {
    NodeName other = leaders.putIfAbsent(term, node);
    if (other != null && !other.equals(node)) {
      throw new InvariantViolationException(
          "ONE_LEADER_PER_TERM", other + " and " + node + " are both leaders in term " + term);
    }
    log(() -> node + " is the leader in term " + term);
  }

  void onPlanned(NodeName leader, PlanningInput input, Plan plan) {
    passes++;
    creations.check(input, plan);
    log(() -> leader + " plans " + plan.steps() + ", waiting " + plan.waiting());
    List<PlanViolation> violations = PlanValidator.validate(input, plan);
    if (!violations.isEmpty()) {
      throw new InvariantViolationException(
          violations.getFirst().invariant().name(), violations.getFirst().toString());
    }
  }

  void onStepStarted(NodeName node, Fence fence, Fence highest, Step step) {
    if (fence.isSupersededBy(highest)) {
      throw new InvariantViolationException(
          "STALE_FENCE",
          node + " starts " + step + " with fence " + fence + ", but has seen fence " + highest);
    }
    log(() -> node + " starts " + step);
  }

  void onStepExecuted(NodeName node, Step step, StepResult result) {
    log(() -> node + " executed " + step.getClass().getSimpleName() + ": " + result);
  }

  void onResultReceived(Step step, StepResult result) {
    log(() ->
        "the leader received the result of " + step.getClass().getSimpleName() + ": " + result);
  }
}
