package org.personalcontainers.manager.health;

import java.io.IOException;
import java.time.Duration;
import org.personalcontainers.core.health.NodeHealth;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;

/** Reads the health of one node. */
@FunctionalInterface
public interface NodeHealthSource {
  Duration TIMEOUT = Duration.ofSeconds(4);

  NodeHealth read() throws IOException;

  default void close() {}

  /** Reads from the node's agent, over a connection that stays open. */
  record AgentHealthSource(BoundedHttpClient agent) implements NodeHealthSource {
    private static final JsonCodec<NodeHealth> CODEC = JsonCodec.of(NodeHealth.class);

    @Override
    public NodeHealth read() throws IOException {
      ClientResponse response = agent.get("/v1/health", TIMEOUT);
      if (response.status() != 200) {
        throw new IOException(
            "the agent returned status " + response.status() + ": " + response.errorMessage());
      }
      try {
        return CODEC.read(response.body());
      } catch (DecodeException e) {
        throw new IOException("cannot decode the response of the agent: " + e.getMessage(), e);
      }
    }

    @Override
    public void close() {
      agent.close();
    }
  }
}
