package org.personalcontainers.agent.health;

import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.personalcontainers.core.health.MachineHealth;
import org.personalcontainers.core.health.ManagerHealth;
import org.personalcontainers.core.health.NetworkHealth;
import org.personalcontainers.core.health.NodeHealth;
import org.personalcontainers.core.health.StorageHealth;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/**
 * {@code GET /v1/health}. Each probe returns within a second, and does slow work in the background.
 */
public record HealthEndpoint(
    String version,
    Supplier<Fact<MachineHealth>> machine,
    Supplier<Fact<NetworkHealth>> network,
    Supplier<Fact<StorageHealth>> storage,
    Supplier<Optional<ManagerHealth>> manager)
    implements RequestHandler {
  private static final JsonCodec<NodeHealth> CODEC = JsonCodec.of(NodeHealth.class);

  @Override
  public ServerResponse handle(ServerRequest request) {
    return ServerResponse.json(
        CODEC.write(
            new NodeHealth(
                Instant.now(),
                version,
                machine.get(),
                network.get(),
                storage.get(),
                manager.get())));
  }
}
