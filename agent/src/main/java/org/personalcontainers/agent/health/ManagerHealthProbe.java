package org.personalcontainers.agent.health;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.personalcontainers.core.health.ManagerHealth;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;

/** Asks the manager on this node for its health. */
public record ManagerHealthProbe(BoundedHttpClient manager)
    implements Supplier<Optional<ManagerHealth>> {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final JsonCodec<ManagerHealth> CODEC = JsonCodec.of(ManagerHealth.class);

  @Override
  public Optional<ManagerHealth> get() {
    try {
      ClientResponse response = manager.get(ManagerHealth.PATH, TIMEOUT);
      return response.isSuccess() ? Optional.of(CODEC.read(response.body())) : Optional.empty();
    } catch (IOException | DecodeException e) {
      return Optional.empty();
    }
  }
}
