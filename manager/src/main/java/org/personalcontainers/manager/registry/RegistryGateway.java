package org.personalcontainers.manager.registry;

import java.io.IOException;
import java.time.Duration;
import org.personalcontainers.core.image.RegistryRequest;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.manager.agents.AgentConnector;
import org.personalcontainers.manager.cluster.ApiException;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;

/** Sends registry requests to an agent. Thread-safe. Blocks for up to 30 s. */
@FunctionalInterface
public interface RegistryGateway {
  RegistryResponse send(NodeSpec node, RegistryRequest request) throws IOException;

  /** Uses the swarm manager that also deploys the stacks and reports their state. */
  default RegistryResponse send(PlanningInput input, RegistryRequest request) {
    NodeSpec node =
        input
            .swarm()
            .map(view -> input.spec().nodes().get(view.via()))
            .orElseThrow(
                () -> ApiException.unavailable("no swarm manager is reachable", "try again"));
    try {
      return send(node, request);
    } catch (IOException e) {
      throw ApiException.unavailable(
          "cannot query the registry from " + node.name() + ": " + e.getMessage(), "try again");
    }
  }

  static RegistryGateway over(AgentConnector connector) {
    return (node, request) -> {
      byte[] body = JsonCodec.of(RegistryRequest.class).write(request);
      try (BoundedHttpClient agent = connector.connect(node)) {
        ClientResponse response =
            agent.call("POST", RegistryRequest.PATH, body, Duration.ofSeconds(30));
        if (response.status() != 200) {
          throw new IOException("the agent returned status " + response.status());
        }
        return JsonCodec.of(RegistryResponse.class).read(response.body());
      } catch (DecodeException e) {
        throw new IOException("cannot decode the agent's response", e);
      }
    };
  }
}
