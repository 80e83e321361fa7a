package org.personalcontainers.manager.stack;

import java.io.IOException;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NodeTasks;
import org.personalcontainers.core.api.StackTasks;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.manager.cluster.ApiContext;
import org.personalcontainers.manager.cluster.ApiException;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;
import org.personalcontainers.transport.http.RequestTarget;

/** Lists the current tasks of a node on demand. */
public record NodeTaskLookup(ApiContext context, Function<NodeSpec, BoundedHttpClient> agents) {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** Throws {@link ApiException} if the node does not exist or no swarm manager responds. */
  public NodeTasks list(NodeName node) {
    PlanningInput input = context.snapshot().input();
    if (!input.spec().nodes().containsKey(node)) {
      throw ApiException.notFound("no such node: \"" + node + "\"", ApiParameters.NODE.remedy());
    }
    UnaryOperator<StackTasks.Task> withHealth = StackTaskLookup.healthErrors(input);
    try {
      return new NodeTasks(
          read(StackTaskLookup.swarmManager(input), node).tasks().stream()
              .map(item -> new NodeTasks.Item(item.stack(), withHealth.apply(item.task())))
              .toList());
    } catch (IOException | DecodeException e) {
      throw ApiException.unavailable("cannot list the tasks: " + e.getMessage(), "try again");
    }
  }

  private NodeTasks read(NodeSpec swarmManager, NodeName node) throws IOException {
    String target = RequestTarget.of("/v1/tasks").with("node", node.value()).toString();
    try (BoundedHttpClient agent = agents.apply(swarmManager)) {
      ClientResponse response = agent.call("GET", target, new byte[0], TIMEOUT);
      if (response.status() != 200) {
        throw new IOException(response.errorMessage());
      }
      return JsonCodec.large(NodeTasks.class).read(response.body());
    }
  }
}
