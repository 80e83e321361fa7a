package org.personalcontainers.manager.control.agents;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.health.ManagerHealth;
import org.personalcontainers.core.health.NodeHealth;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;

/**
 * Everything that one agent reports, read without a fence.
 *
 * @param responds whether the agent of this node answered at all; a reinstalled machine does not
 *     count
 * @param rejectsManager whether the agent has revoked this manager's key
 * @param fence the highest fence that the agent has received
 */
public record NodeSurvey(
    boolean responds,
    boolean rejectsManager,
    Optional<Fence> fence,
    Optional<NodeHealth> health,
    Observation observation) {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** Asks all nodes in parallel. Blocks for several seconds. */
  public static SortedMap<NodeName, NodeSurvey> of(
      Collection<NodeSpec> nodes, AgentConnector connector) {
    Map<NodeName, CompletableFuture<NodeSurvey>> requests = new HashMap<>();
    for (NodeSpec node : nodes) {
      requests.put(
          node.name(),
          CompletableFuture.supplyAsync(
              () -> of(connector.connect(node)), Thread::startVirtualThread));
    }
    SortedMap<NodeName, NodeSurvey> surveys = new TreeMap<>();
    requests.forEach((node, request) -> surveys.put(node, request.join()));
    return surveys;
  }

  private static NodeSurvey of(BoundedHttpClient agent) {
    try (agent) {
      ClientResponse info = agent.call(AgentEndpoints.GET_NODE.call(), TIMEOUT);
      return new NodeSurvey(
          true,
          info.status() == ErrorCode.FORBIDDEN.status(),
          fence(info),
          health(agent),
          AgentClient.observeReadOnly(agent, TIMEOUT));
    } catch (IOException e) {
      var unreachable = new Observation.Unreachable(String.valueOf(e.getMessage()), Duration.ZERO);
      return new NodeSurvey(false, false, Optional.empty(), Optional.empty(), unreachable);
    }
  }

  private static Optional<NodeHealth> health(BoundedHttpClient agent) {
    try {
      return Optional.of(agent.send(AgentEndpoints.GET_HEALTH.call(), TIMEOUT));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static Optional<Fence> fence(ClientResponse info) {
    try {
      return info.decode(AgentEndpoints.GET_NODE).fence();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  public Optional<ManagerHealth> manager() {
    return health.flatMap(NodeHealth::manager);
  }
}
