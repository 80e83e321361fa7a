package org.personalcontainers.agent.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.docker.client.DockerApiClient;

class IngressContainerTest {
  private static final String CONTAINERS =
      """
      [{"Id": "a", "Labels": {"com.docker.swarm.service.name": "corex_web"}},
       {"Id": "b", "Labels": {"com.docker.swarm.service.name": "core_traefik"}}]
      """;
  private static final String BRIDGE =
      """
      {"Containers": {"a": {"IPv4Address": "172.18.0.2/16"}, "b": {"IPv4Address": "172.18.0.3/16"}}}
      """;

  @Test
  void ignoresLabeledContainerOfAnotherStack(@TempDir Path directory) throws Exception {
    Path socket = directory.resolve("docker.sock");
    String labeled =
        DockerApiClient.filtered(
            "/containers/json", "label", List.of("org.personalcontainers.ingress=true"));
    try (FakeDockerDaemon daemon = new FakeDockerDaemon(socket)) {
      daemon
          .stub("GET " + labeled, 200, CONTAINERS)
          .stub("GET /networks/docker_gwbridge", 200, BRIDGE);

      assertEquals(
          Optional.of(new InetSocketAddress("172.18.0.3", 8443)),
          new IngressContainer(socket).internalEntryPoint());
    }
  }
}
