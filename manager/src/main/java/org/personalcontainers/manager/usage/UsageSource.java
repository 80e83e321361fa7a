package org.personalcontainers.manager.usage;

import java.io.IOException;
import java.time.Duration;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.status.UsageCounters;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;

/** Reads the resource counters of one node. */
@FunctionalInterface
public interface UsageSource {
  UsageCounters read() throws IOException;

  default void close() {}

  /** Reads the counters from the node's agent. */
  record AgentSource(BoundedHttpClient agent) implements UsageSource {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final JsonCodec<UsageCounters> CODEC = JsonCodec.of(UsageCounters.class);

    @Override
    public UsageCounters read() throws IOException {
      ClientResponse response = agent.get("/v1/usage", TIMEOUT);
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
