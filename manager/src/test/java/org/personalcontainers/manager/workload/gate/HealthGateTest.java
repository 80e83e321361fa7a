package org.personalcontainers.manager.workload.gate;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.api.ClusterEvent;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.workload.StackList;
import org.personalcontainers.core.api.workload.StackList.State;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HealthGate;
import org.personalcontainers.core.compose.HealthGate.Cause;
import org.personalcontainers.core.compose.HealthGate.Problem;
import org.personalcontainers.core.compose.HealthGate.Status;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.TaskError;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.manager.api.UserApiFixture;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.workload.gate.HealthGateController.Timing;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.VolumePins;
import org.personalcontainers.transport.http.HttpProbe;

/** Runs the health gate with its real periods on a simulated clock. */
class HealthGateTest {
  private static final StackName SHOP = new StackName("shop");
  private static final String FILE =
      """
      services:
        db: {image: 'db:%s'}
        web:
          image: shop:%s
          deploy:
            update_config: {failure_action: rollback}
            labels:
              traefik.enable: "true"
              traefik.http.routers.shop.rule: Host(`shop.example.org`)
              traefik.http.services.shop.loadbalancer.healthcheck.path: /healthz
      """;

  private final StackApiFixture fixture = new StackApiFixture();
  private final ApiFixture api = fixture.users().fixture();
  private HealthGateController controller = api.healthGate(Timing.DEFAULT);
  private Duration now = Duration.ZERO;

  @BeforeEach
  void deployIngress() throws InterruptedException {
    fixture.deploy("core", "services: {traefik: {image: traefik}}\n", Map.of());
    fixture.cluster().setController(() -> {});
  }

  private void deploy(int version) throws InterruptedException {
    deploy(FILE.formatted(1, version));
  }

  private void deploy(String text) throws InterruptedException {
    assertEquals(200, fixture.deploy("shop", text, Map.of()).status());
  }

  private void deployHealthy(int version) throws InterruptedException {
    deploy(version);
    advance(6);
    assertGate(Status.PASSED, version);
  }

  private void advance(int seconds) throws InterruptedException {
    for (int i = 0; i < seconds * 2; i++) {
      controller.runPass(now);
      now = now.plusMillis(500);
    }
  }

  private void respond(int status) {
    api.setIngress((_, _, _) -> OptionalInt.of(status));
  }

  private void crash(String service) {
    fixture.observeService(
        "shop",
        service,
        status -> status.running(0).error(Optional.of(TaskError.of("exited with code 3"))));
  }

  private void recover(String service) {
    fixture.observeService("shop", service, status -> status.running(1).error(Optional.empty()));
  }

  private HealthGate gate() {
    return fixture.desired("shop").gate().orElseThrow();
  }

  private StackRepository repository() {
    return new StackRepository(fixture.cluster().documents());
  }

  private void assertGate(Status status, int version) {
    String text = repository().find(SHOP, fixture.desired("shop").content()).orElseThrow().text();
    assertTrue(text.contains("shop:" + version), text);
    assertEquals(status, gate().status());
  }

  private void assertState(State state) throws InterruptedException {
    assertEquals(Optional.of(state), fixture.state("shop"));
  }

  private List<String> events(EventType type) {
    return api.eventLog().list().pending().stream()
        .filter(event -> event.type() == type)
        .map(ClusterEvent::message)
        .toList();
  }

  @Test
  void stackIsStartingUntilItPasses() throws InterruptedException {
    deploy(1);
    advance(4);
    assertState(State.STARTING);
    advance(2);
    assertState(State.RUNNING);
  }

  @Test
  void checksInternalNameOnInternalEntryPoint() throws InterruptedException {
    api.setInternalIngress((_, _, _) -> OptionalInt.of(503));
    deploy(FILE.formatted(1, 1) + "        traefik.http.routers.shop.entrypoints: internal\n");
    advance(40);
    assertGate(Status.FAILED, 1);
  }

  @Test
  void passesWithinTwoSecondsWithoutHealthPath() throws InterruptedException {
    deploy("services: {web: {image: 'shop:1'}}\n");
    advance(1);
    assertGate(Status.PENDING, 1);
    controller.runPass(Duration.ofSeconds(2));
    assertGate(Status.PASSED, 1);
  }

  @Test
  void passesAtOnceIfSwarmChecksHealth() throws InterruptedException {
    deploy("services: {web: {image: 'shop:1', healthcheck: {test: [CMD, ok]}}}\n");
    controller.runPass(now);
    assertGate(Status.PASSED, 1);
  }

  @ParameterizedTest
  @ValueSource(ints = {503, HttpProbe.NO_RESPONSE})
  void rollsBackOnceEvenIfRestoredRevisionIsUnhealthy(int status) throws InterruptedException {
    deployHealthy(1);
    deployHealthy(2);
    respond(status);
    deploy(3);
    advance(30);
    assertGate(Status.PENDING, 3);
    advance(3);
    assertGate(Status.PENDING, 2);
    fixture.executePlan();
    advance(40);

    assertGate(Status.FAILED, 2);
    assertState(State.FAILED);
    assertEquals(1, events(EventType.STACK_AUTO_ROLLED_BACK).size());
    assertEquals(
        List.of(3), repository().rolledBack(SHOP).stream().map(StackRevision::number).toList());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void rollsBackDeployersStackOnlyWithTheirOwnSecret(boolean isReplaced) throws Exception {
    fixture.actAs(fixture.users().add("dora", UserRole.DEPLOYER));
    fixture.storeSecret("db", "own");
    deploy(FILE.formatted(1, 1) + "    secrets: [db]\nsecrets: {db: {external: true}}\n");
    advance(6);
    respond(503);
    deploy(2);
    if (isReplaced) {
      assertEquals(204, fixture.removeSecret("db").status());
      fixture.actAs(UserApiFixture.ROOT);
      fixture.storeSecret("db", "admin");
    }

    advance(33);

    assertGate(isReplaced ? Status.FAILED : Status.PENDING, isReplaced ? 2 : 1);
  }

  @Test
  void startingStackNamesNodeThatDoesNotRespond() throws InterruptedException {
    deploy(1);
    fixture.observeService("shop", "web", status -> status.running(0));
    fixture
        .cluster()
        .observe(new NodeName("pi3"), new Observation.Unreachable("timed out", Duration.ZERO));

    byte[] body = fixture.call("GET", "/v1/stacks", new byte[0]).body();

    StackList.Stack shop = JsonCodec.of(StackList.class).read(body).stacks().getLast();
    assertEquals(State.STARTING, shop.state());
    assertTrue(shop.note().contains("pi3"), shop.toString());
  }

  /** The first responses can come from the previous containers. */
  @Test
  void ignoresEarlySuccessfulResponses() throws InterruptedException {
    deployHealthy(1);
    deploy(2);
    advance(4);
    respond(500);
    advance(31);
    assertEquals(
        List.of(
            "rolled back stack shop to revision 1: web: https://shop.example.org/healthz returns"
                + " 500"),
        events(EventType.STACK_AUTO_ROLLED_BACK));
  }

  @Test
  void waitsForSlowStart() throws InterruptedException {
    deployHealthy(1);
    respond(503);
    deploy(2);
    advance(25);
    respond(401);
    advance(4);
    assertGate(Status.PASSED, 2);
  }

  @Test
  void newLeaderContinuesTheCheck() throws InterruptedException {
    deployHealthy(1);
    respond(503);
    deploy(2);
    advance(20);
    fixture.cluster().follow(new MemberId(new NodeName("pi2"), "cd".repeat(8)));
    advance(40);
    assertGate(Status.PENDING, 2);
    fixture.cluster().lead();
    controller = api.healthGate(Timing.DEFAULT);
    advance(33);
    assertGate(Status.PENDING, 1);
  }

  @Test
  void unreachableIngressCausesWarningButNoRollback() throws InterruptedException {
    deployHealthy(1);
    respond(503);
    deploy(2);
    advance(20);
    api.setIngress((_, _, _) -> OptionalInt.empty());
    advance(29);
    assertGate(Status.PENDING, 2);
    advance(2);
    assertGate(Status.PASSED, 2);
    assertEquals(Cause.NOT_CHECKED, gate().problems().getFirst().cause());
  }

  @Test
  void oneHealthyIngressNodeIsEnough() throws InterruptedException {
    IpAddress last =
        fixture.cluster().state().orElseThrow().spec().nodes().lastEntry().getValue().address();
    api.setIngress((node, _, _) -> OptionalInt.of(node.address().equals(last) ? 200 : 502));
    deployHealthy(1);
  }

  @Test
  void decidesNothingWhileSwarmIsUnknown() throws InterruptedException {
    deployHealthy(1);
    deploy(2);
    crash("web");
    advance(20);
    fixture.loseSwarmLeader();
    advance(60);
    assertGate(Status.PENDING, 2);
  }

  @Test
  void firstDeploymentFailsAndCanRecover() throws InterruptedException {
    deploy(1);
    crash("web");
    advance(16);
    assertGate(Status.FAILED, 1);
    advance(20);
    assertEquals(
        List.of("stack shop failed its health check: web: exited with code 3"),
        events(EventType.STACK_UNHEALTHY));
    recover("web");
    advance(4);
    assertState(State.FAILED);
    advance(20);
    assertState(State.RUNNING);
  }

  @Test
  void firstDeploymentDoesNotFailWhileAnotherServiceIsStarting() throws InterruptedException {
    deploy(1);
    fixture.observeService("shop", "db", status -> status.running(0));
    crash("web");
    advance(120);
    recover("db");
    advance(14);
    assertGate(Status.PENDING, 1);
    advance(2);
    assertGate(Status.FAILED, 1);
  }

  @Test
  void restartOfFailedServiceDoesNotDelayFailure() throws InterruptedException {
    deploy(1);
    crash("db");
    crash("web");
    advance(1);
    fixture.observeService("shop", "db", status -> status.error(Optional.empty()));
    advance(15);
    assertGate(Status.FAILED, 1);
  }

  @Test
  void stackFailsIfSwarmRollsBackToRevisionThatNeverRan() throws InterruptedException {
    deploy(1);
    crash("web");
    advance(16);
    fixture.deployAndFail("shop", FILE.formatted(1, 2));
    fixture.observeService("shop", "db", status -> status.rollout(ServiceStatus.Rollout.STEADY));
    advance(16);
    assertGate(Status.FAILED, 2);
    assertState(State.FAILED);
  }

  @Test
  void neverRollsBackRevisionThatPassed() throws InterruptedException {
    deployHealthy(1);
    deployHealthy(2);
    crash("web");
    advance(40);
    assertGate(Status.PASSED, 2);
  }

  @Test
  void neverRollsBackManualRollback() throws InterruptedException {
    deployHealthy(1);
    deployHealthy(2);
    respond(503);
    fixture.perform("shop", "rollback");
    advance(40);
    assertGate(Status.FAILED, 1);
  }

  @Test
  void crashLoopDoesNotExtendTimeout() throws InterruptedException {
    deployHealthy(1);
    deploy(2);
    for (int i = 0; i < 7; i++) {
      crash("web");
      advance(1);
      recover("web");
      advance(4);
    }
    assertGate(Status.PENDING, 1);
  }

  @Test
  void doesNotRollBackRevisionThatReplacedTheFailedOne() throws InterruptedException {
    deployHealthy(1);
    deploy(2);
    crash("web");
    advance(30);
    fixture.cluster().beforeNextChange(() -> assertDoesNotThrow(() -> deploy(3)));

    assertThrows(ApiException.class, () -> advance(1));

    assertGate(Status.PENDING, 3);
    assertEquals(List.of(), repository().rolledBack(SHOP));
  }

  /** These revisions exceed the history, and none of them is a safe target. */
  @Test
  void skipsRevisionsThatNeverPassed() throws InterruptedException {
    deployHealthy(1);
    respond(503);
    for (int version = 2; version <= 14; version++) {
      deploy(version);
    }
    advance(33);
    assertGate(Status.PENDING, 1);
  }

  @Test
  void keepsUpdateIfOnlyAnUnchangedServiceFails() throws InterruptedException {
    deployHealthy(1);
    deploy(2);
    crash("db");
    advance(40);
    assertGate(Status.FAILED, 2);
  }

  @Test
  void neverUndoesUpdateThatWasLeftRunning() throws InterruptedException {
    deployHealthy(1);
    deploy(2);
    crash("db");
    advance(60);
    assertGate(Status.FAILED, 2);
    deploy(3);
    crash("web");
    advance(40);
    assertEquals(2, gate().rollback().orElseThrow().to());
  }

  @Test
  void serviceThatRunsOnceDoesNotPreventRollback() throws InterruptedException {
    String file = FILE.replace("{image: 'db:%s'}", "{image: 'db:%s', restart: 'no'}");
    deploy(file.formatted(1, 1));
    advance(6);
    deploy(file.formatted(2, 2));
    respond(500);
    advance(40);
    assertEquals(1, gate().rollback().orElseThrow().to());
  }

  @Test
  void rollbackRestoresNodeOfNamedVolume() throws InterruptedException {
    String file =
        "services: {db: {image: 'db:1', volumes: ['data:/d'], deploy: {%s}}}\nvolumes: {data: {x-storage: local}}";
    deploy(file.formatted(""));
    advance(6);
    deploy(file.formatted("placement: {constraints: [node.hostname == pi2]}"));
    crash("db");
    advance(40);
    assertEquals(
        "pi1", new VolumePins(fixture.cluster().documents()).all().getFirst().node().value());
  }

  @Test
  void keepsUpdateOfServiceThatOptsOut() throws InterruptedException {
    deployHealthy(1);
    respond(503);
    deploy(FILE.formatted(1, 2).replace("rollback", "continue"));
    advance(40);
    assertGate(Status.FAILED, 2);
  }

  @Test
  void sendsNoRequestsAfterScalingToZero() throws InterruptedException {
    deployHealthy(1);
    respond(503);
    deploy(FILE.formatted(1, 2).replace("'db:1'", "'db:1', deploy: {replicas: 0}"));
    advance(3);
    assertGate(Status.PASSED, 2);
  }

  @Test
  void restoresWholeStackAfterSwarmRollsBackOneService() throws InterruptedException {
    deployHealthy(1);
    DesiredStack.Running first = fixture.desired("shop");
    deploy(FILE.formatted(2, 2));
    Optional<ContentHash> old = Optional.ofNullable(first.services().get(new ServiceName("web")));
    fixture.observeService(
        "shop",
        "web",
        status -> status.content(old).rollout(ServiceStatus.Rollout.ROLLED_BACK).version(999));
    advance(5);
    assertGate(Status.PENDING, 2);

    fixture.observeService(
        "shop", "web", status -> status.error(Optional.of(TaskError.of("reported late"))));
    advance(1);
    assertEquals(first.services(), fixture.desired("shop").services());
    assertState(State.STARTING);
    fixture.executePlan();
    advance(6);

    assertState(State.ROLLED_BACK);
    assertEquals(
        "web: reported late", Problem.describe(gate().rollback().orElseThrow().problems()));
    assertEquals("", fixture.waitReasons("shop"));
  }

  /** Swarm marks a rollback as completed five seconds after the restored tasks run. */
  @Test
  void doesNotBlameDeploymentForTheRollbackOfThePreviousOne() throws InterruptedException {
    deployHealthy(1);
    fixture.deployAndFail("shop", FILE.formatted(1, 2));
    for (String service : List.of("db", "web")) {
      fixture.observeService(
          "shop", service, status -> status.updateStart(Optional.of(Instant.EPOCH)));
    }
    advance(10);
    assertState(State.ROLLED_BACK);

    fixture.deployUnobserved("shop", FILE.formatted(1, 3));
    fixture.observeService("shop", "web", status -> status.version(999));
    advance(1);
    assertGate(Status.PENDING, 3);
    assertEquals("", fixture.stack("shop").orElseThrow().services().getLast().note());
    fixture.executePlan();
    advance(6);
    assertGate(Status.PASSED, 3);
  }

  @Test
  void deployingFailedRevisionAgainRestartsItsCheck() throws InterruptedException {
    deploy(1);
    crash("web");
    advance(16);
    assertGate(Status.FAILED, 1);

    deploy(1);
    assertGate(Status.PENDING, 1);
    recover("web");
    advance(6);
    assertGate(Status.PASSED, 1);
  }

  @Test
  void failedDeploymentDoesNotPassDuringCrashLoop() throws InterruptedException {
    deploy(1);
    crash("web");
    advance(16);
    ServiceStatus.Exit loop = new ServiceStatus.Exit(Optional.empty(), true);
    fixture.observeService("shop", "web", status -> status.running(1).lastExit(Optional.of(loop)));
    advance(30);
    assertGate(Status.FAILED, 1);
  }

  @Test
  void showsFinishedJobAsCompleted() throws InterruptedException {
    deploy("services: {web: {image: 'shop:1', deploy: {mode: replicated-job}}}\n");
    fixture.observeService("shop", "web", status -> status.desired(0).running(0));
    advance(3);
    assertGate(Status.PASSED, 1);
    assertEquals(
        State.COMPLETED, fixture.stack("shop").orElseThrow().services().getFirst().state());
  }

  @Test
  void rollsBackRejectedStackButNotRetriedDeployment() throws InterruptedException {
    deployHealthy(1);
    fixture.deployUnobserved("shop", FILE.formatted(1, 2));
    fixture.failDeploySteps("shop");
    advance(40);
    assertGate(Status.PENDING, 2);

    fixture.cluster().lastPass().orElseThrow().plan().steps().stream()
        .filter(SwarmStep.DeployStack.class::isInstance)
        .forEach(step ->
            fixture
                .cluster()
                .markStuck((NodeStep) step, new StepResult.Blocked("port in use", "fix it")));
    advance(31);
    assertGate(Status.PENDING, 1);
  }

  @Test
  void manualRollbackAfterAutomaticOneFirstKeepsRestoredRevision() throws InterruptedException {
    deployHealthy(1);
    deployHealthy(2);
    respond(503);
    deploy(3);
    advance(33);

    fixture.perform("shop", "rollback");
    assertGate(Status.PENDING, 2);
    assertFalse(gate().rollback().isPresent());
    fixture.perform("shop", "rollback");
    assertGate(Status.PENDING, 1);
  }
}
