package org.personalcontainers.agent.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.core.value.NodeName;

class OverlayDiagnosticsTest {
  private static final String NETWORK =
      """
      {"Name": "proxy", "Driver": "overlay", "Ingress": false,
       "Containers": {"c1": {"IPv4Address": "10.0.1.11/24"}},
       "Services": {
         "": {"Tasks": [{"EndpointIP": "10.0.1.2", "Info": {"Host IP": "192.168.1.2"}}]},
         "blog_web": {"Tasks": [
           {"EndpointIP": "10.0.1.11", "Info": {"Host IP": "192.168.1.1"}},
           {"EndpointIP": "10.0.1.12", "Info": {"Host IP": "192.168.1.2"}},
           {"EndpointIP": "10.0.1.22", "Info": {"Host IP": "192.168.1.2"}},
           {"EndpointIP": "10.0.1.13", "Info": {"Host IP": "192.168.1.3"}}]}}}
      """;

  private final OverlayDiagnostics diagnostics =
      new OverlayDiagnostics(
          new NodeName("pi1"),
          new DockerApiClient(Path.of("/nonexistent"), Duration.ofSeconds(1)),
          new ProcessCommandRunner(List.of()),
          address -> address.replace("192.168.1.", "pi"));

  @Test
  void oneRespondingTaskPerNodeIsEnough() throws IOException {
    assertEquals(
        List.of(
            "PASSED Packets of 1450 bytes reach other nodes on the network \"proxy\".",
            "PASSED Service names resolve to tasks on other nodes."),
        interpret("mtu 1450\n10.0.1.12 NONE\n10.0.1.22 ALL\n10.0.1.13 ALL\ndns 10.0.1.12"));
  }

  @Test
  void reportsEachKindOfFailure() throws IOException {
    assertEquals(
        List.of(
            "FAILED No packets pass from pi1 to pi2 on the network \"proxy\".",
            "FAILED Small packets pass from pi1 to pi3 on the network \"proxy\", but packets of"
                + " 1450 bytes are lost.",
            "FAILED The name tasks.blog_web.proxy does not resolve to a task on pi2 in containers on"
                + " pi1."),
        interpret("mtu 1450\n10.0.1.12 NONE\n10.0.1.22 NONE\n10.0.1.13 SMALL_ONLY\ndns 10.0.1.11"));
  }

  @Test
  void skipsWithoutDocker() {
    assertEquals(
        List.of("SKIPPED", "SKIPPED"),
        diagnostics.run().stream().map(result -> result.outcome().name()).toList());
  }

  private List<String> interpret(String output) throws IOException {
    OverlayDiagnostics.Target target =
        diagnostics.target(new ObjectMapper().readTree(NETWORK), "c1").orElseThrow();
    return diagnostics.interpret(target, output).stream()
        .map(result -> result.outcome() + " " + result.message())
        .toList();
  }
}
