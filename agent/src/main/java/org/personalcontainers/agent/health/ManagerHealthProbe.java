package org.personalcontainers.agent.health;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.personalcontainers.core.health.ManagerHealth;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.BoundedHttpClient;

/** Asks the manager on this node for its health. */
public record ManagerHealthProbe(BoundedHttpClient manager)
    implements Supplier<Optional<ManagerHealth>> {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  @Override
  public Optional<ManagerHealth> get() {
    try {
      return Optional.of(manager.send(AgentEndpoints.GET_MANAGER_HEALTH.call(), TIMEOUT));
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
