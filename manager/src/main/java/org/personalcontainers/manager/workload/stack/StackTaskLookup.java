package org.personalcontainers.manager.workload.stack;

import java.util.function.UnaryOperator;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.cluster.NodeTasks;
import org.personalcontainers.core.api.workload.StackTasks;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.TaskError;
import org.personalcontainers.core.status.UnhealthyContainers;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.transport.agent.AgentEndpoints;

/** Lists the tasks of a stack or node on demand. They are not part of the observations. */
public record StackTaskLookup(ApiContext context) {

  /**
   * Returns no tasks for a stopped stack.
   *
   * @throws ApiException if the stack does not exist or no swarm manager responds
   */
  public StackTasks list(StackName name) {
    StackListBuilder view = StackListBuilder.of(context, context.snapshot());
    if (view.of(name).isEmpty()) {
      throw ApiException.notFound(
          "stack \"" + name + "\" not found", "to list stacks, run: pcctl stack ls");
    }
    var call = AgentEndpoints.LIST_STACK_TASKS.with(ApiParameters.STACK, name);
    StackTasks found = context.askSwarmManager(view.input(), call, "list the tasks");
    return new StackTasks(found.tasks().stream().map(healthErrors(view.input())).toList());
  }

  /** Throws {@link ApiException} if the node does not exist or no swarm manager responds. */
  public NodeTasks list(NodeName node) {
    PlanningInput input = context.snapshot().input();
    if (!input.spec().nodes().containsKey(node)) {
      throw ApiException.notFound("no such node: \"" + node + "\"", ApiParameters.NODE.remedy());
    }
    UnaryOperator<StackTasks.Task> withHealth = healthErrors(input);
    var call = AgentEndpoints.LIST_NODE_TASKS.with(ApiParameters.NODE, node);
    return new NodeTasks(
        context.askSwarmManager(input, call, "list the tasks").tasks().stream()
            .map(item -> new NodeTasks.Item(item.stack(), withHealth.apply(item.task())))
            .toList());
  }

  /** Returns a function that adds the result of a failed health check to a task. */
  private static UnaryOperator<StackTasks.Task> healthErrors(PlanningInput input) {
    UnhealthyContainers unhealthy = new UnhealthyContainers(input.statuses().values());
    return task ->
        task.containerId()
            .flatMap(unhealthy::error)
            .map(TaskError::message)
            .map(task::withError)
            .orElse(task);
  }
}
