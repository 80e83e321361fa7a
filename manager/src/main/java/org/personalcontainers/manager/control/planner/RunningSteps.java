package org.personalcontainers.manager.control.planner;

import java.util.stream.Stream;
import org.personalcontainers.core.node.AgentJob;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.value.NodeName;

/** Lists the steps that are running on the observed nodes. */
final class RunningSteps {
  private RunningSteps() {}

  static Stream<Step> all(PlanningInput input) {
    return input.observations().values().stream().flatMap(RunningSteps::of);
  }

  static Stream<Step> on(PlanningInput input, NodeName node) {
    return Stream.ofNullable(input.observations().get(node)).flatMap(RunningSteps::of);
  }

  private static Stream<Step> of(Observation observation) {
    return switch (observation) {
      case Observation.Reachable observed -> observed.jobs().stream().map(AgentJob::step);
      case Observation.Unreachable unreachable -> Stream.empty();
    };
  }
}
