package org.personalcontainers.manager.control.planner;

import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.PlanningInput.SwarmView;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.value.NodeName;

/** Selects the swarm manager that executes swarm-wide steps. */
final class ExecutingManagerSelector {
  private ExecutingManagerSelector() {}

  /**
   * Returns a manager from the spec that has a swarm leader, preferring the one with the newest
   * view. Never returns the manager that is being demoted, because it could not report the result.
   */
  static Optional<NodeName> select(
      PlanningInput input, SwarmView view, Optional<NodeName> leaving) {
    return Stream.concat(Stream.of(view.via()), input.statuses().keySet().stream())
        .filter(node -> !leaving.filter(node::equals).isPresent())
        .filter(node -> input.spec().nodes().containsKey(node))
        .filter(node -> isUsableManager(input, node))
        .findFirst();
  }

  private static boolean isUsableManager(PlanningInput input, NodeName node) {
    return input.member(node).filter(member -> member.role() == SwarmRole.MANAGER).isPresent()
        && input.view(node).isPresent();
  }
}
