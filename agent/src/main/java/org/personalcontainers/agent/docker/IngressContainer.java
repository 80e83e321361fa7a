package org.personalcontainers.agent.docker;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.spec.InternalIngress;
import org.personalcontainers.core.status.CachedFact;
import org.personalcontainers.core.status.Fact;

/** Finds the ingress container on this node. Thread-safe. */
public final class IngressContainer {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** Short, because Docker can give the address of a stopped container to another one. */
  private static final Duration CACHE_TTL = Duration.ofSeconds(1);

  private final DockerApiClient api;
  private final CachedFact<InetSocketAddress> address;

  public IngressContainer(Path socket) {
    this.api = new DockerApiClient(socket, TIMEOUT);
    this.address = new CachedFact<>(CACHE_TTL, System::nanoTime, this::find);
  }

  /** Returns the address of its internal entry point, or empty if it is not running. */
  public Optional<InetSocketAddress> internalEntryPoint() {
    return address.get().ifKnown();
  }

  /** The host reaches a swarm task only through docker_gwbridge, which the task does not list. */
  private Fact<InetSocketAddress> find() {
    String path =
        DockerApiClient.filtered("/containers/json", "label", List.of(IngressSpec.LABEL + "=true"));
    if (api.get(path) instanceof DockerApiResponse.Ok(JsonNode containers)
        && api.get("/networks/docker_gwbridge") instanceof DockerApiResponse.Ok(JsonNode bridge)) {
      for (JsonNode container : containers) {
        JsonNode endpoint = bridge.path("Containers").path(container.path("Id").asText());
        String ip = endpoint.path("IPv4Address").asText().replaceFirst("/.*", "");
        if (!ip.isEmpty() && isInIngressStack(container)) {
          return Fact.known(
              new InetSocketAddress(InetAddress.ofLiteral(ip), InternalIngress.CONTAINER_PORT));
        }
      }
    }
    return Fact.unknown("no ingress container is running");
  }

  /**
   * Any image can have the ingress label. Docker sets the service name itself, and only an admin
   * can use the name of an ingress stack as its prefix.
   */
  private static boolean isInIngressStack(JsonNode container) {
    String service = container.path("Labels").path("com.docker.swarm.service.name").asText();
    return StackCatalogue.INGRESS_STACKS.stream()
        .anyMatch(stack -> service.startsWith(stack + "_"));
  }
}
