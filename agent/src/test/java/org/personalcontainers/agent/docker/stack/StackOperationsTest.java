package org.personalcontainers.agent.docker.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.docker.FakeDockerDaemon;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.ResourceName;
import org.personalcontainers.core.compose.rendered.ContentHashedName;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.rendered.SwarmConfigOrSecret;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.compose.yaml.DockerComposeFile;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.StackName;

/** Tests which requests are sent to the daemon, and in which order. */
class StackOperationsTest {
  private static final StackName BLOG = new StackName("blog");
  private static final String CONTENT = "5".repeat(64);
  private static final String COMPOSE =
      """
      services:
        web:
          image: "blog:1"
          deploy:
            labels:
              org.personalcontainers.content: "%s"
      """
          .formatted(CONTENT);
  private static final String FILTER =
      "?filters="
          + URLEncoder.encode(
              "{\"label\":[\"com.docker.stack.namespace=blog\"]}", StandardCharsets.UTF_8);
  private static final String IN_USE = "{\"message\":\"network n1 is in use by task t1\"}";

  @TempDir Path directory;
  private final List<String> deployed = new CopyOnWriteArrayList<>();
  private final TreeMap<ContentHashedName, SwarmConfigOrSecret> configs = new TreeMap<>();
  private final TreeMap<ContentHashedName, SwarmConfigOrSecret> secrets = new TreeMap<>();
  private FakeDockerDaemon daemon;
  private StackOperations operations;

  @BeforeEach
  void setUp() throws IOException {
    daemon = new FakeDockerDaemon(directory.resolve("docker.sock"));
    operations =
        StackDaemonFixture.operations(
            daemon,
            directory,
            (timeout, argv, input) -> {
              deployed.add(input);
              return new CommandRunner.Exited(0, "", "");
            },
            StackOperations.REMOVAL_TIMEOUT);
    for (String kind : List.of("services", "configs", "secrets", "networks")) {
      daemon.stub("GET /" + kind + FILTER, 200, "[]");
    }
    daemon.stub("GET /services", 200, "[]");
  }

  @AfterEach
  void tearDown() throws IOException {
    daemon.close();
  }

  private RenderedStack stack() {
    return new RenderedStack(COMPOSE, configs, secrets);
  }

  private static ContentHashedName name(String key, String content) {
    byte[] bytes = content.getBytes(StandardCharsets.UTF_8);
    return ContentHashedName.of(BLOG, new ResourceName(key), ContentHash.of(bytes));
  }

  private static SwarmConfigOrSecret object(String content) {
    byte[] bytes = content.getBytes(StandardCharsets.UTF_8);
    return SwarmConfigOrSecret.of(bytes, new TreeMap<>(), Optional.empty());
  }

  private void stubRunningService(String content, String state) {
    daemon.stub(
        "GET /services" + FILTER,
        200,
        """
        [{"ID":"s1","Spec":{"Name":"blog_web","Labels":{"com.docker.stack.namespace":"blog",
          "org.personalcontainers.content":"%s"}},"UpdateStatus":{"State":"%s"}}]
        """
            .formatted(content, state));
  }

  private List<String> requests(String method) {
    return daemon.requests().stream().filter(request -> request.startsWith(method)).toList();
  }

  @Test
  void skipsUpToDateService() {
    stubRunningService(CONTENT, "completed");
    assertEquals(new DaemonResult.Done(), operations.deploy(BLOG, stack(), List.of(), Set.of()));
    assertTrue(deployed.isEmpty());
    assertEquals(1, daemon.requests().size());
  }

  @Test
  void deploysChangedService() {
    stubRunningService("6".repeat(64), "completed");
    assertEquals(new DaemonResult.Done(), operations.deploy(BLOG, stack(), List.of(), Set.of()));
    assertEquals(
        List.of(DockerComposeFile.print(ComposeYaml.parse(stack()).orElseThrow())), deployed);
  }

  @Test
  void retriesPausedUpdate() {
    stubRunningService(CONTENT, "paused");
    assertEquals(new DaemonResult.Done(), operations.deploy(BLOG, stack(), List.of(), Set.of()));
    assertEquals(1, deployed.size());
  }

  @Test
  void doesNotDeployWhenServicesAreUnknown() {
    daemon.stub("GET /services" + FILTER, 503, "{\"message\":\"not a swarm manager\"}");
    assertInstanceOf(
        DaemonResult.Indeterminate.class, operations.deploy(BLOG, stack(), List.of(), Set.of()));
    assertTrue(deployed.isEmpty());
  }

  @Test
  void createsConfigsAndSecretsBeforeDeploying() {
    configs.put(name("settings", "a"), object("a"));
    secrets.put(name("password", "b"), object("b"));
    daemon
        .stub("POST /configs/create", 201, "{\"ID\":\"c1\"}")
        .stub("POST /secrets/create", 409, "{\"message\":\"name conflicts\"}");
    assertEquals(new DaemonResult.Done(), operations.deploy(BLOG, stack(), List.of(), Set.of()));
    assertEquals(List.of("POST /configs/create", "POST /secrets/create"), requests("POST"));
    assertEquals(1, deployed.size());
  }

  @Test
  void reportsRejectedConfig() {
    configs.put(name("settings", "a"), object("a"));
    daemon.stub("POST /configs/create", 400, "{\"message\":\"config data must be smaller\"}");
    DaemonResult.Rejected result =
        assertInstanceOf(
            DaemonResult.Rejected.class, operations.deploy(BLOG, stack(), List.of(), Set.of()));
    assertTrue(result.reason().contains("blog_settings"), result.reason());
    assertTrue(deployed.isEmpty());
  }

  @Test
  void doesNotDeployWhenSecretOutcomeIsUnknown() {
    secrets.put(name("password", "b"), object("b"));
    daemon.stub("POST /secrets/create", 500, "{\"message\":\"lost leader\"}");
    assertInstanceOf(
        DaemonResult.Indeterminate.class, operations.deploy(BLOG, stack(), List.of(), Set.of()));
    assertTrue(deployed.isEmpty());
  }

  @Test
  void prunesConfigsUnusedByCurrentAndPreviousSpec() {
    configs.put(name("settings", "new"), object("new"));
    String currentName = name("settings", "new").value();
    daemon
        .stub("POST /configs/create", 201, "{}")
        .stub(
            "GET /services",
            200,
            """
            [{"ID":"s1","Spec":{"TaskTemplate":{"ContainerSpec":{"Configs":[
                {"ConfigID":"c1","ConfigName":"runs"}]}}},
              "PreviousSpec":{"TaskTemplate":{"ContainerSpec":{"Configs":[
                {"ConfigID":"c2","ConfigName":"before"}]}}}}]
            """)
        .stub(
            "GET /configs" + FILTER,
            200,
            """
            [{"ID":"c1","Spec":{"Name":"runs"}},{"ID":"c2","Spec":{"Name":"before"}},
             {"ID":"c3","Spec":{"Name":"%s"}},{"ID":"c4","Spec":{"Name":"old"}}]
            """
                .formatted(currentName))
        .stub("DELETE /configs/c4", 500, "{\"message\":\"not now\"}");
    assertEquals(new DaemonResult.Done(), operations.deploy(BLOG, stack(), List.of(), Set.of()));
    assertEquals(Set.of("DELETE /configs/c4"), Set.copyOf(requests("DELETE")));
  }

  private void deployRejected() {
    String stderr = "The network blog_back cannot be used with services.";
    CommandRunner docker = (timeout, argv, input) -> new CommandRunner.Exited(1, "", stderr);
    DaemonResult result =
        StackDaemonFixture.operations(daemon, directory, docker, StackOperations.REMOVAL_TIMEOUT)
            .deploy(BLOG, stack(), List.of(), Set.of());
    assertEquals(new DaemonResult.Rejected(stderr), result);
  }

  @Test
  void cleansUpAfterRejectedFirstDeploy() {
    daemon.stub("GET /networks" + FILTER, 200, "[{\"Id\":\"n1\"}]");
    deployRejected();
    assertEquals(List.of("DELETE /networks/n1"), requests("DELETE"));
  }

  @Test
  void keepsRunningStackAfterRejectedUpdate() {
    stubRunningService("6".repeat(64), "completed");
    daemon.stub("GET /networks" + FILTER, 200, "[{\"Id\":\"n1\"}]");
    deployRejected();
    assertEquals(List.of(), requests("DELETE"));
  }

  @Test
  void removesAllStackObjects() {
    stubRunningService(CONTENT, "completed");
    daemon
        .stub("GET /networks" + FILTER, 200, "[{\"Id\":\"n1\",\"Name\":\"blog_default\"}]")
        .stub("GET /secrets" + FILTER, 200, "[{\"ID\":\"k1\"}]")
        .stub("GET /configs" + FILTER, 200, "[{\"ID\":\"c1\"}]")
        .stub("DELETE /services/s1", 200, "")
        .stub("DELETE /networks/n1", 204, "")
        .stub("DELETE /configs/c1", 204, "")
        .stub("DELETE /secrets/k1", 404, "{\"message\":\"gone\"}");
    assertEquals(new DaemonResult.Done(), operations.remove(BLOG));
    assertEquals(
        List.of(
            "DELETE /services/s1",
            "DELETE /networks/n1",
            "DELETE /configs/c1",
            "DELETE /secrets/k1"),
        requests("DELETE"));
  }

  private StackOperations withRemovalTimeout(Duration timeout) {
    return StackDaemonFixture.operations(
        daemon, directory, (limit, argv, input) -> new CommandRunner.Aborted("none"), timeout);
  }

  @Test
  void networkInUseDoesNotBlockOtherRemovals() {
    daemon
        .stub("GET /networks" + FILTER, 200, "[{\"Id\":\"n1\"}]")
        .stub("GET /configs" + FILTER, 200, "[{\"ID\":\"c1\"}]")
        .stub("DELETE /networks/n1", 400, IN_USE)
        .stub("DELETE /configs/c1", 204, "");
    assertInstanceOf(DaemonResult.Busy.class, withRemovalTimeout(Duration.ZERO).remove(BLOG));
    assertEquals(1, requests("DELETE /configs").size());
  }

  @Test
  void retriesRemovalOfNetworkInUse() {
    daemon
        .stub("GET /networks" + FILTER, 200, "[{\"Id\":\"n1\"}]")
        .stubOnce("DELETE /networks/n1", 400, IN_USE)
        .stub("DELETE /networks/n1", 204, "");
    assertEquals(new DaemonResult.Done(), withRemovalTimeout(Duration.ofSeconds(30)).remove(BLOG));
    assertEquals(2, requests("DELETE /networks").size());
  }

  @Test
  void treatsMissingNetworkAsRemoved() {
    daemon
        .stub("GET /networks" + FILTER, 200, "[{\"Id\":\"n1\"}]")
        .stub("DELETE /networks/n1", 500, "{\"message\":\"network n1 not found\"}");
    assertEquals(new DaemonResult.Done(), operations.remove(BLOG));
  }

  @Test
  void removingMissingStackSucceeds() {
    assertEquals(new DaemonResult.Done(), operations.remove(BLOG));
    assertEquals(List.of(), requests("DELETE"));
  }

  @Test
  void keepsResourcesWhenServiceRemovalFails() {
    stubRunningService(CONTENT, "completed");
    daemon.stub("DELETE /services/s1", 500, "{\"message\":\"no leader\"}");
    assertInstanceOf(DaemonResult.Indeterminate.class, operations.remove(BLOG));
    assertEquals(1, requests("DELETE").size());
  }
}
