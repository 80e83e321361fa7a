package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.workload.StackHistory;
import org.personalcontainers.core.api.workload.StackTasks;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;

/** Tests ps, scale, restart, show, history and rollback against the real API. */
class StackOperationCommandsTest extends ShopStackFixture {
  private static final String FILE =
      """
      services:
        web:
          image: 'shop:${V:-1}'
          deploy:
            replicas: 2
            labels: [traefik.enable=true, 'traefik.http.routers.shop.rule=Host(`shop.example.org`)',
              traefik.http.services.shop.loadbalancer.server.port=80]
        agent: {image: 'agent:1', hostname: '${DB_PASSWORD:-}', deploy: {mode: global}}
        seed: {image: 'seed:1', deploy: {mode: replicated-job}}
      """;

  private String run(String command) {
    CliResult result = fixture.run(command.split(" ", -1));
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    return result.out();
  }

  /** Runs a command and executes the plan, without waiting for the health check. */
  private String change(String command) throws InterruptedException {
    String out = run(command + " --no-wait");
    cluster.awaitChange(cluster.changes(), Duration.ZERO);
    return out;
  }

  private String deploy(int version) throws IOException, InterruptedException {
    return change("stack deploy " + file("shop.yml", FILE) + " --set V=" + version);
  }

  private String rendered() {
    return newest().stack().compose();
  }

  private StackRevision newest() {
    return new StackRepository(cluster.documents()).revisions(SHOP).getFirst();
  }

  private Map<ServiceName, ContentHash> hashes() {
    return ((DesiredStack.Running) desiredStack().orElseThrow()).services();
  }

  private List<String> changedSince(Map<ServiceName, ContentHash> before) {
    return hashes().entrySet().stream()
        .filter(service -> !service.getValue().equals(before.get(service.getKey())))
        .map(service -> service.getKey().value())
        .toList();
  }

  private List<String> history() {
    byte[] json = run("stack history shop --output json").getBytes(StandardCharsets.UTF_8);
    return JsonCodec.of(StackHistory.class).read(json).revisions().stream()
        .map(revision ->
            "%d %s %s %s"
                .formatted(
                    revision.number(),
                    revision.cause(),
                    revision.images().get(WEB),
                    revision.status()))
        .toList();
  }

  private static void assertMatches(String regex, String text) {
    assertTrue(Pattern.compile(regex).matcher(text).find(), text);
  }

  private void assertFails(String command, String message) {
    CliResult result = fixture.run(command.split(" ", -1));
    assertNotEquals(ExitCode.SUCCESS, result.code());
    assertTrue(result.err().contains(message), result.err());
  }

  @Test
  void scalesOnlyNamedServiceUntilFileIsDeployedAgain() throws IOException, InterruptedException {
    deploy(1);
    Map<ServiceName, ContentHash> deployed = hashes();
    change("stack scale shop shop_web=5");
    assertEquals(List.of("web"), changedSince(deployed));
    assertTrue(rendered().contains("replicas: 5"), rendered());
    assertMatches("# Override: +service web has replicas: 5", run("stack show shop"));
    assertMatches("No changes", change("stack scale shop web=5"));
    deploy(1);
    assertEquals(deployed, hashes());
  }

  @Test
  void rejectsInvalidScaleAndRestart() throws IOException, InterruptedException {
    deploy(1);
    assertFails("stack scale shop 3", "expected SERVICE=REPLICAS");
    assertFails("stack scale shop web=many", "invalid number of replicas");
    assertFails("stack scale shop web=1001", "from 0 to 1000");
    assertFails("stack scale shop agent=2", "its mode is global");
    assertFails("stack restart shop db", "has no service \"db\"; available services: agent");
    assertFails("stack restart other", "stack \"other\" not found");
    change("stack stop shop");
    assertFails("stack restart shop", "pcctl stack start shop");
  }

  @Test
  void restartSkipsJobsAndIsNotRepeatedByDeployOrRollback()
      throws IOException, InterruptedException {
    deploy(1);
    deploy(2);
    Map<ServiceName, ContentHash> deployed = hashes();
    change("stack restart shop");
    assertEquals(List.of("agent", "web"), changedSince(deployed));
    Map<ServiceName, ContentHash> restarted = hashes();
    change("stack restart shop web");
    assertEquals(List.of("web"), changedSince(restarted));
    assertMatches("No changes", deploy(2));
    change("stack rollback shop");
    assertEquals("5 rollback to 1 shop:1 RUNNING", history().getFirst());
    assertEquals(List.of("web"), changedSince(restarted));
  }

  @Test
  void rollbackAfterRestartDoesNotReturnToAbandonedVersion()
      throws IOException, InterruptedException {
    deploy(1);
    deploy(2);
    deploy(3);
    change("stack rollback shop");
    change("stack restart shop");
    change("stack rollback shop");
    assertEquals("rollback to 1", newest().cause());
  }

  @Test
  void keepsEarlierVersionAfterManyRestarts() throws IOException, InterruptedException {
    deploy(1);
    deploy(2);
    for (int i = 0; i < 11; i++) {
      change("stack restart shop web");
    }
    assertEquals(11, history().size());
    assertEquals("1 deploy shop:1 SUPERSEDED", history().getLast());
    assertFails("stack rollback shop --to 2", "has no revision 2; stored revisions: 1, 4, 5");
    change("stack rollback shop --to 1");
    assertEquals("14 rollback to 1 shop:1 RUNNING", history().getFirst());
    assertMatches("# Setting: +V=2", run("stack show shop --revision 13"));
  }

  @Test
  void showsFileWithUrlsAndMaskedSecrets() throws IOException, InterruptedException {
    change("stack deploy " + file("shop.yml", FILE) + " --set DB_PASSWORD=hunter2");
    String shown = run("stack show shop");
    assertTrue(shown.endsWith("\n\n" + FILE), shown);
    assertMatches("# URL: +https://shop.example.org\n# Setting: +DB_PASSWORD=\\*\\*\\*\n", shown);
    assertFalse(run("stack show shop --output json").contains("hunter2"));
  }

  @Test
  void reportsManualScaleAndRedeployRestoresIt() throws IOException, InterruptedException {
    change("stack deploy " + shop());
    ServiceStatus web =
        ServiceStatus.builder("shop:1")
            .content(Optional.of(desiredContent()))
            .replicas(Optional.of(0))
            .desired(0)
            .running(0)
            .build();
    reportStack(WEB, web);
    assertMatches("shop +Modified +0/1 .*web was scaled from 1 to 0 with docker", run("stack ls"));
    String warning = fixture.run("stack", "start", "shop", "--no-wait").err();
    assertTrue(warning.contains("pcctl stack scale shop web=1"), warning);
    Map<ServiceName, ContentHash> before = hashes();
    change("stack deploy " + shop());
    assertEquals(List.of("web"), changedSince(before));
    assertMatches("shop +Running", run("stack ls"));
    assertMatches("No changes", change("stack deploy " + shop()));
  }

  @Test
  void listsRunningImageAndUrlOfAppAfterSwarmRolledBack() throws InterruptedException {
    change("app deploy shop:1 --domain old.example.org");
    ServiceName app = new ServiceName("app");
    ServiceStatus rolledBack =
        ServiceStatus.builder("shop:1")
            .content(Optional.ofNullable(hashes().get(app)))
            .rollout(ServiceStatus.Rollout.ROLLED_BACK)
            .version(1000)
            .build();
    cluster.stopExecutingSteps();
    run(
        "app deploy shop:2 --name shop --domain old.example.org --domain new.example.org"
            + " --no-wait");
    reportStack(app, rolledBack);
    assertMatches("shop +Rolled back +1/1 +shop:1 +https://old.example.org( |\n)", run("app ls"));
    assertMatches(
        "\n2 .* Rolled back +deploy +shop:2.*\n1 .* Running +deploy +shop:1",
        run("app history shop"));
    run("app scale shop 3 --no-wait");
    assertTrue(rendered().contains("shop:1") && rendered().contains("replicas: 3"), rendered());
    assertMatches("\n2 .* Rolled back", run("app history shop"));
  }

  private static StackTasks.Task task(
      String id, StackTasks.TaskState state, Optional<String> error) {
    Instant created = Instant.now().minus(Duration.ofDays(3));
    return new StackTasks.Task(
        id,
        WEB,
        Optional.of(1),
        Optional.of(new NodeName("pi2")),
        "shop:1",
        state,
        state,
        created,
        created,
        Optional.empty(),
        error);
  }

  @Test
  void listsTasksWithNodeAgeAndError() throws IOException, InterruptedException {
    deploy(1);
    StackTasks tasks =
        new StackTasks(
            List.of(
                task("new", StackTasks.TaskState.RUNNING, Optional.empty()),
                task("bad", StackTasks.TaskState.FAILED, Optional.of("exited with code 3")),
                task("old", StackTasks.TaskState.SHUTDOWN, Optional.empty())));
    fixture.apiFixture().setTaskSource((_, _) -> tasks);
    String out = run("stack ps shop");
    assertMatches("shop_web.1 +new +pi2 +Running +3d +shop:1", out);
    assertMatches("shop_web.1 +bad +pi2 +Failed +3d +shop:1 +exited with code 3", out);
    assertFalse(out.contains("Shutdown"), out);
    assertMatches("old +pi2 +Shutdown", run("stack ps shop --all"));
  }
}
