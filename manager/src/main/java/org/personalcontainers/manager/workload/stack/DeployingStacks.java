package org.personalcontainers.manager.workload.stack;

import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.personalcontainers.core.node.AgentJob;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.SwarmStep;

/**
 * Finds the stacks that a step may be deploying right now. If such a stack is stopped or removed,
 * it still starts briefly, so its absence from the observations does not mean that it is gone.
 */
final class DeployingStacks {
  private DeployingStacks() {}

  /**
   * Returns the stacks with a running or planned deploy step.
   *
   * @param plan the steps dispatched after the observation
   */
  static Set<StackName> of(PlanningInput input, Plan plan) {
    Set<StackName> stacks = new TreeSet<>();
    Stream.concat(jobs(input), plan.steps().stream())
        .forEach(
            step -> {
              if (step instanceof SwarmStep.DeployStack deploy) {
                stacks.add(deploy.stack());
              }
            });
    return stacks;
  }

  private static Stream<Step> jobs(PlanningInput input) {
    return input.observations().values().stream()
        .flatMap(
            observation ->
                observation instanceof Observation.Reachable(var status, var jobs)
                    ? jobs.stream().map(AgentJob::step)
                    : Stream.empty());
  }
}
