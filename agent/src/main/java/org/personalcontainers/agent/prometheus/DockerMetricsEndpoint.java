package org.personalcontainers.agent.prometheus;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;
import org.personalcontainers.transport.http.ServerResponse;

/**
 * Serves the metrics of the Docker daemon. They come from the socket that Docker always opens for
 * metrics plugins, so daemon.json needs no metrics-addr, which would have no authentication.
 */
public record DockerMetricsEndpoint(Path socket) {

  private static final int MAX_BYTES = 2 << 20;
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  public AgentRoute route() {
    return new AgentRoute(AgentEndpoints.GET_DOCKER_METRICS, _ -> read());
  }

  private ServerResponse read() {
    try (BoundedHttpClient docker = BoundedHttpClient.unix(socket, MAX_BYTES)) {
      ClientResponse response = docker.get("/metrics", TIMEOUT);
      return new ServerResponse(response.status(), response.contentType(), response.body());
    } catch (IOException e) {
      return ServerResponse.error(
          ErrorCode.UNAVAILABLE,
          "cannot read Docker's metrics from " + socket + ": " + e.getMessage());
    }
  }
}
