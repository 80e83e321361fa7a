package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.ServiceStatus.Rollout;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;

/** Tests the lifecycle of a deployed stack against the real API. */
final class StackLifecycleTest extends ShopStackFixture {
  /** Without a terminal, the removal cannot be confirmed. */
  @Test
  void removingServiceNeedsConfirmation() throws IOException {
    String both = file("shop.yml", "services: {web: {image: a}, db: {image: b}}\n");
    assertEquals(ExitCode.SUCCESS, fixture.run("stack", "deploy", both).code());
    String one = file("shop.yml", "services: {web: {image: a}}\n");
    assertEquals(ExitCode.INVALID_INPUT, fixture.run("stack", "deploy", one).code());
    CliResult declined = fixture.atTerminal("n\n", "stack", "deploy", one);
    assertEquals(ExitCode.FAILURE, declined.code());
    assertTrue(
        declined.err().contains("Remove db from stack shop in cluster home?"), declined.err());
    assertEquals(ExitCode.SUCCESS, fixture.run("stack", "deploy", one, "--yes").code());
    assertFalse(fixture.run("stack", "ps", "shop").out().contains("shop_db"));
  }

  @Test
  void reportsRollbackWithReason() throws Exception {
    cluster.stopExecutingSteps();
    Thread swarm = Thread.startVirtualThread(this::rollBackNextDeployment);
    CliResult result = fixture.run("stack", "deploy", shop());
    swarm.join();
    assertEquals(ExitCode.FAILURE, result.code(), result.err());
    assertTrue(result.err().contains("error: the update failed and was rolled back"), result.err());
    assertTrue(result.err().contains("web.1 on pi2 exited with code 3"), result.err());
    String list = fixture.run("stack", "ls").out();
    assertTrue(list.contains("Rolled back"), list);
    CliResult again = fixture.run("stack", "deploy", shop(), "--no-wait");
    assertEquals(ExitCode.SUCCESS, again.code(), again.err());
    String retried = fixture.run("stack", "ls").out();
    assertTrue(retried.contains("Starting"), retried);
  }

  private void rollBackNextDeployment() {
    try {
      while (desiredStack().isEmpty()) {
        cluster.awaitChange(cluster.changes(), Duration.ofMillis(100));
      }
      reportService(Rollout.ROLLED_BACK, 1, "web.1 on pi2 exited with code 3", 99);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Test
  void showsDeploymentError() throws IOException {
    fixture.run("stack", "deploy", shop(), "--no-wait");
    cluster.stopExecutingSteps();
    cluster.setDeployError(SHOP, "network proxy declared as external, but could not be found");
    String list = fixture.run("stack", "ls").out();
    assertTrue(list.contains("could not be found"), list);
  }

  @Test
  void showsFailedServiceWithReason() throws IOException {
    fixture.run("stack", "deploy", shop(), "--no-wait");
    reportService(Rollout.STEADY, 0, "no such image", 5);
    String services = fixture.run("stack", "ps", "shop").out();
    assertTrue(services.contains("shop_web  Failed  0/1       shop:1  no such image"), services);
  }

  @Test
  void rollsBackToPreviousRevision() throws IOException {
    assertEquals(ExitCode.SUCCESS, fixture.run("stack", "deploy", shop()).code());
    CliResult noPrevious = fixture.run("stack", "rollback", "shop");
    assertEquals(ExitCode.FAILURE, noPrevious.code());
    assertTrue(
        noPrevious.err().contains("stack \"shop\" has no previous revision"), noPrevious.err());
    assertTrue(noPrevious.err().contains("pcctl stack deploy FILE --name shop"), noPrevious.err());
    assertEquals(ExitCode.SUCCESS, fixture.run("stack", "deploy", shop(), "--set", "V=2").code());
    CliResult rollback = fixture.run("stack", "rollback", "shop");
    assertEquals(ExitCode.SUCCESS, rollback.code(), rollback.err());
    assertTrue(documentText("stack/shop/3").contains("shop:1"), documentText("stack/shop/3"));
    assertTrue(desiredStack().orElseThrow() instanceof DesiredStack.Running);
  }

  /** Swarm keeps reporting the rollback state of a service indefinitely. */
  @Test
  void rolledBackServiceWithDesiredContentIsRunning() throws IOException {
    fixture.run("stack", "deploy", shop(), "--no-wait");
    reportService(Rollout.ROLLED_BACK, Optional.of(desiredContent()), 1, "", 99);
    CliResult result = fixture.run("stack", "deploy", shop());
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
  }

  /** The first revision is kept, because it is unknown whether any later one ran. */
  @Test
  void keepsRecentAndPossiblyRunningRevisions() throws IOException {
    for (int i = 1; i <= 12; i++) {
      fixture.run("stack", "deploy", shop(), "--set", "V=" + i, "--no-wait");
    }
    String revisions =
        cluster.documents().keySet().stream()
            .map(Object::toString)
            .filter(name -> name.startsWith("stack/shop/"))
            .map(name -> name.substring("stack/shop/".length()))
            .sorted(Comparator.comparing(Integer::valueOf))
            .collect(Collectors.joining(" "));
    assertEquals("1 3 4 5 6 7 8 9 10 11 12", revisions);
  }

  @Test
  void removesStackAfterConfirmation() throws IOException {
    fixture.run("stack", "deploy", shop());
    assertEquals(ExitCode.INVALID_INPUT, fixture.run("stack", "rm", "shop").code());
    CliResult result = fixture.atTerminal("y\n", "stack", "rm", "shop");
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertFalse(fixture.run("stack", "ls").out().contains("shop"));
    assertFalse(cluster.documents().toString().contains("stack/shop"));
    CliResult again = fixture.run("stack", "rm", "shop", "--yes");
    assertEquals(ExitCode.INVALID_INPUT, again.code(), again.out());
    assertTrue(again.err().contains("stack \"shop\" not found"), again.err());
  }

  @Test
  void listsDataThatRemovalKeeps() throws IOException {
    String file =
        file(
            "shop.yml",
            """
            services:
              web:
                image: shop
                volumes:
                  - data:/data
                  - /opt/docker/services/shop:/pages
                  - /etc/localtime:/etc/localtime:ro
            volumes: {data: {}}
            """);
    fixture.run("stack", "deploy", file);
    CliResult result = fixture.run("stack", "rm", "shop", "--yes");
    String expected = "this data is not deleted: volume data, /opt/docker/services/shop\n";
    assertTrue(result.err().contains(expected), result.err());
  }

  /** A stack that was deployed without pcctl under a removed stack's name is unmanaged. */
  @Test
  void doesNotRemoveUnmanagedStack() throws IOException {
    fixture.run("stack", "deploy", shop());
    fixture.run("stack", "rm", "shop", "--yes");
    reportService(Rollout.STEADY, Optional.empty(), 1, "", 120);
    String list = fixture.run("stack", "ls").out();
    assertTrue(list.contains("shop  Unmanaged"), list);
    CliResult result = fixture.run("stack", "rm", "shop", "--yes");
    assertEquals(ExitCode.FAILURE, result.code());
    assertTrue(result.err().contains("docker stack rm shop"), result.err());
    assertTrue(cluster.lastPass().orElseThrow().plan().steps().isEmpty());
  }

  /** Failed attempts must not evict the revision that last ran. */
  @Test
  void retriesKeepPreviousRevision() throws IOException {
    fixture.run("stack", "deploy", shop());
    fixture.run("stack", "deploy", shop(), "--set", "V=bad", "--no-wait");
    for (int i = 0; i < 7; i++) {
      reportService(Rollout.ROLLED_BACK, 1, "no", 100 + i);
      fixture.run("stack", "deploy", shop(), "--set", "V=bad", "--no-wait");
    }
    CliResult rollback = fixture.run("stack", "rollback", "shop", "--no-wait");
    assertEquals(ExitCode.SUCCESS, rollback.code(), rollback.err());
  }

  /** Otherwise every removal would stay in the cluster state forever. */
  @Test
  void dropsCompletedRemovalFromClusterState() throws IOException {
    fixture.run("stack", "deploy", shop());
    fixture.run("stack", "rm", "shop", "--yes");
    fixture.run("stack", "deploy", shop(), "--name", "other");
    SortedMap<StackName, DesiredStack> desired = cluster.state().orElseThrow().stacks();
    assertEquals(
        List.of("blog", "other"), desired.keySet().stream().map(Object::toString).toList());
  }

  @Test
  void reportsUnknownStack() {
    CliResult result = fixture.run("stack", "ps", "shop");
    assertEquals(ExitCode.INVALID_INPUT, result.code());
    assertTrue(result.err().contains("no such stack: shop; available stacks: blog"), result.err());
  }

  @Test
  void neverDisplaysSecrets() throws IOException {
    String compose =
        file(
            "shop.yml",
            """
            services: {web: {image: a, hostname: "$DB_PASSWORD", secrets: [s]}}
            secrets: {s: {environment: DB_PASSWORD}}
            """);
    String value = "DB_PASSWORD=hunter2";
    for (String format : List.of("table", "json", "yaml")) {
      CliResult result =
          fixture.run("stack", "deploy", compose, "--set", value, "--no-wait", "--output", format);
      assertEquals(ExitCode.SUCCESS, result.code(), result.err());
      assertFalse((result.out() + result.err()).contains("hunter2"));
      for (List<String> command :
          List.of(List.of("stack", "ls"), List.of("stack", "ps"), List.of("events"))) {
        String out = fixture.run(command.toArray(String[]::new)).out();
        assertFalse(out.contains("hunter2"), out);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"stack ls", "stack ps", "stack ps blog"})
  void supportsEveryOutputFormat(String command) {
    for (String format : List.of("table", "json", "yaml")) {
      CliResult result = fixture.run((command + " --output " + format).split(" ", -1));
      assertEquals(ExitCode.SUCCESS, result.code(), result.err());
      assertEquals(format.equals("json"), result.out().startsWith("{"), result.out());
    }
  }

  @Test
  void showsUnknownWithoutSwarmStatus() throws IOException {
    for (String node : List.of("pi1", "pi2", "pi3")) {
      NodeName name = new NodeName(node);
      Observation.Reachable observed = observation(name);
      cluster.observe(
          name,
          new Observation.Reachable(
              observed.status().withCluster(Fact.unknown("no leader")), List.of()));
    }
    String list = fixture.run("stack", "ls").out();
    assertTrue(list.contains("blog  Unknown  0/0"), list);
  }
}
