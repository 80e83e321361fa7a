package org.personalcontainers.agent.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.agent.docker.UnregisteredTaskRestarter.GRACE_PERIOD;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.agent.docker.client.DockerApiClient;

/** ServiceDiscoveryOnNodesTest causes the defect in a real swarm. */
class UnregisteredTaskRestarterTest {
  private static final String NETWORK = "GET /networks/n1?verbose=true";
  private static final String REGISTERED =
      """
      {"Driver": "overlay", "Peers": [{}], "Services": {"app_db": {"Tasks": [{"EndpointID": "e1"}]}}}
      """;
  private static final String MISSING = REGISTERED.replace("e1", "other-replica");
  private static final String LABELS =
      """
      {"com.docker.swarm.service.name": "app_db", "com.docker.swarm.task.id": "t1"}
      """;

  private final List<String> log = new ArrayList<>();
  private FakeDockerDaemon daemon;
  private UnregisteredTaskRestarter restarter;
  private long nanos;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    Path socket = directory.resolve("docker.sock");
    daemon =
        new FakeDockerDaemon(socket)
            .stub(NETWORK, 200, MISSING)
            .stub("GET /services/app_db", 200, "{\"Spec\": {}}");
    restarter = new UnregisteredTaskRestarter(socket, () -> nanos, log::add);
    stubContainer("c1", LABELS);
  }

  @AfterEach
  void stop() throws Exception {
    daemon.close();
  }

  @Test
  void stopsTaskOnlyAfterGracePeriod() throws IOException {
    assertEquals(GRACE_PERIOD, restarter.run());
    nanos += GRACE_PERIOD.toNanos() - 1;
    restarter.run();
    assertEquals(List.of(), changes());
    nanos++;
    restarter.run();
    assertEquals(List.of("POST /containers/c1/stop"), changes());
  }

  @ParameterizedTest
  @ValueSource(strings = {REGISTERED, "{\"Driver\": \"macvlan\"}", "{\"Driver\": \"overlay\"}"})
  void keepsTaskThatIsNotKnownToBeMissing(String network) throws IOException {
    daemon.stub(NETWORK, 200, network).stubOnce(NETWORK, 200, MISSING);
    runTwice();
    assertEquals(List.of(), changes());
  }

  @Test
  void killsTaskOnWorkerSoThatItDoesNotCountAsCompleted() throws IOException {
    daemon.stub(
        "GET /services/app_db", 503, "{\"message\": \"This node is not a swarm manager.\"}");
    runTwice();
    assertEquals(List.of("POST /containers/c1/kill"), changes());
  }

  @Test
  void keepsJobsAndPlainContainers() throws IOException {
    stubContainer("plain", "{}");
    runTwice();
    stubContainer("job", LABELS);
    daemon.stub("GET /services/app_db", 200, "{\"Spec\": {\"Mode\": {\"ReplicatedJob\": {}}}}");
    runTwice();
    assertEquals(List.of(), changes());
  }

  @Test
  void restartsThreeTimesInRowAtMost() throws IOException {
    for (int i = 1; i <= 4; i++) {
      stubContainer("c" + i, LABELS);
      runTwice();
    }
    assertEquals(3, changes().size());
    assertTrue(log.getLast().endsWith("restart Docker on this node"), log::toString);

    stubContainer("registered", LABELS);
    daemon.stubOnce(NETWORK, 200, REGISTERED);
    runTwice();
    stubContainer("later", LABELS);
    runTwice();
    assertEquals(List.of("POST /containers/later/stop"), changes().stream().skip(3).toList());
  }

  private void runTwice() throws IOException {
    restarter.run();
    nanos += GRACE_PERIOD.toNanos();
    restarter.run();
  }

  private List<String> changes() {
    return daemon.requests().stream().filter(it -> it.startsWith("POST")).toList();
  }

  private void stubContainer(String id, String labels) {
    String list =
        """
        [{"Id": "%s", "Labels": %s,
          "NetworkSettings": {"Networks": {"app_default": {"NetworkID": "n1", "EndpointID": "e1"}}}}]
        """
            .formatted(id, labels);
    daemon
        .stub(
            "GET " + DockerApiClient.filtered("/containers/json", "health", List.of("healthy")),
            200,
            list)
        .stub("GET /containers/json", 200, list)
        .stub("GET /containers/" + id + "/json", 200, "{\"Config\": {\"Labels\": " + labels + "}}");
  }
}
