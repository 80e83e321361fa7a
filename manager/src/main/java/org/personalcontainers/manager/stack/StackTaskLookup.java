package org.personalcontainers.manager.stack;

import java.io.IOException;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.api.StackTasks;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.core.status.UnhealthyContainers;
import org.personalcontainers.manager.cluster.ApiContext;
import org.personalcontainers.manager.cluster.ApiException;

/** Lists the tasks of a stack on demand. They are not part of the observations. */
public record StackTaskLookup(ApiContext context, Source source) {
  /** Reads tasks through the agent on a swarm manager node. Thread-safe. */
  @FunctionalInterface
  public interface Source {
    StackTasks read(NodeSpec swarmManager, StackName stack) throws IOException;
  }

  /**
   * Returns no tasks for a stopped stack.
   *
   * @throws ApiException if the stack does not exist or no swarm manager responds
   */
  public StackTasks list(StackName name) {
    StackView view = StackView.of(context, context.snapshot());
    if (view.of(name).isEmpty()) {
      throw ApiException.notFound(
          "stack \"" + name + "\" not found", "to list stacks, run: pcctl stack ls");
    }
    try {
      return new StackTasks(
          source.read(swarmManager(view.input()), name).tasks().stream()
              .map(healthErrors(view.input()))
              .toList());
    } catch (IOException e) {
      throw ApiException.unavailable("cannot list the tasks: " + e.getMessage(), "try again");
    }
  }

  static NodeSpec swarmManager(PlanningInput input) {
    return input
        .swarm()
        .flatMap(swarm -> Optional.ofNullable(input.spec().nodes().get(swarm.via())))
        .orElseThrow(() -> ApiException.unavailable("no swarm manager is reachable", "try again"));
  }

  /** Returns a function that adds the result of a failed health check to a task. */
  static UnaryOperator<StackTasks.Task> healthErrors(PlanningInput input) {
    UnhealthyContainers unhealthy = new UnhealthyContainers(input.statuses().values());
    return task -> task.containerId().flatMap(unhealthy::error).map(task::withError).orElse(task);
  }
}
