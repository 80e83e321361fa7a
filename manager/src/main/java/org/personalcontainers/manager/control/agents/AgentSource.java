package org.personalcontainers.manager.control.agents;

import java.io.IOException;
import java.time.Duration;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.transport.http.BoundedHttpClient;

/** Reads the same value from one node repeatedly. */
@FunctionalInterface
public interface AgentSource<T> {
  Duration TIMEOUT = Duration.ofSeconds(4);

  T read() throws IOException;

  default void close() {}

  /** Returns a source that keeps its connection open. */
  static <T> AgentSource<T> of(BoundedHttpClient agent, ApiEndpoint<NoBody, T> endpoint) {
    return new AgentSource<>() {
      @Override
      public T read() throws IOException {
        return agent.send(endpoint.call(), TIMEOUT);
      }

      @Override
      public void close() {
        agent.close();
      }
    };
  }
}
