package org.personalcontainers.agent.server;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.stream.Stream;
import org.personalcontainers.agent.docker.DockerApiClient;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.compose.ExternalResource;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/**
 * Handles GET /v1/resources, which lists the names of the swarm's networks, configs or secrets.
 * Works only on a swarm manager.
 */
public final class SwarmResourceEndpoint implements RequestHandler {
  private static final Duration TIMEOUT = Duration.ofSeconds(8);
  private static final JsonCodec<ExternalResource.Names> CODEC =
      JsonCodec.large(ExternalResource.Names.class);

  private final DockerApiClient api;

  /**
   * Creates the endpoint.
   *
   * @param largeResponseLock held while reading a large Docker response
   */
  public SwarmResourceEndpoint(Path docker, Lock largeResponseLock) {
    this.api = new DockerApiClient(docker, TIMEOUT, largeResponseLock);
  }

  @Override
  public ServerResponse handle(ServerRequest request) {
    Optional<ExternalResource.Kind> kind =
        Stream.of(ExternalResource.Kind.values())
            .filter(candidate -> candidate.noun().equals(request.query().get("kind")))
            .findFirst();
    if (kind.isEmpty()) {
      return ServerResponse.error(ErrorCode.BAD_REQUEST, "kind must be network, config or secret");
    }
    try {
      return ServerResponse.json(CODEC.write(new ExternalResource.Names(names(kind.get()))));
    } catch (IOException e) {
      return ServerResponse.error(ErrorCode.UNAVAILABLE, String.valueOf(e.getMessage()));
    }
  }

  private List<String> names(ExternalResource.Kind kind) throws IOException {
    List<String> names = new ArrayList<>();
    if (kind == ExternalResource.Kind.NETWORK) {
      api.forEach(
              DockerApiClient.filtered("/networks", "scope", List.of("swarm")),
              network -> names.add(network.path("Name").asText()))
          .orThrow();
      // Without a swarm leader, the list silently omits the swarm's networks. This request fails.
      api.get("/swarm").orThrow();
    } else {
      api.forEach(
              "/" + kind.noun() + "s",
              object -> names.add(object.path("Spec").path("Name").asText()))
          .orThrow();
    }
    return names;
  }
}
