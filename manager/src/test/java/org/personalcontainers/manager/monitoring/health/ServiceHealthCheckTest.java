package org.personalcontainers.manager.monitoring.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.monitoring.health.GoldenWording.assertWording;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.ServiceStatus.Exit;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.TaskError;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.manager.workload.gate.HealthGateController;

/** Deploys a stack through the API and the health gate, and then reports faults of its service. */
class ServiceHealthCheckTest {
  private static final String FILE = "services: {web: {image: 'shop:%d'}}\n";
  private static final Optional<TaskError> CRASH =
      Optional.of(
          new TaskError(
              TaskError.Cause.OTHER, "exited with code 3 (on pi2)", Optional.of(HealthInputs.PI2)));
  private static final Optional<Exit> LOOP = Optional.of(new Exit(Optional.of("c1"), true));

  private final StackApiFixture fixture = new StackApiFixture();
  private final HealthInputs inputs = HealthInputs.of(fixture.cluster());
  private final HealthGateController gate =
      fixture.users().fixture().healthGate(HealthGateController.Timing.DEFAULT);
  private Duration now = Duration.ZERO;

  @BeforeEach
  void deployHealthyStack() throws InterruptedException {
    fixture.cluster().setController(() -> {});
    fixture.deploy("shop", FILE.formatted(1), Map.of());
    advance(6);
    assertEquals(List.of(), inputs.summary());
  }

  private void advance(int seconds) throws InterruptedException {
    for (int i = 0; i < seconds; i++) {
      gate.runPass(now);
      now = now.plusSeconds(1);
    }
  }

  private void observe(UnaryOperator<ServiceStatus.Builder> change) {
    fixture.observeService("shop", "web", change);
  }

  private Finding only(String summary) {
    assertEquals(List.of(summary), inputs.summary());
    return inputs.findings().getFirst();
  }

  @Test
  void reportsMissingReplicasWithTheirError() {
    observe(web -> web.desired(3).running(2).error(Optional.of(TaskError.of("no suitable node"))));
    Finding finding = only("SERVICE_DEGRADED service/shop_web");
    assertWording(finding.message());
  }

  @Test
  void reportsServiceThatWaitsForJobThatKeepsRunning() throws InterruptedException {
    fixture.deploy(
        "shop",
        "services: {job: {image: x}, web: {image: x, depends_on: {job: {condition: service_completed_successfully}}}}",
        Map.of());
    observe(web -> web.content(Optional.of(ContentHash.of("earlier"))));

    assertWording(only("SERVICE_NOT_STARTING service/shop_web").message());
  }

  @Test
  void givesTasksWithoutErrorTimeToStart() {
    observe(web -> web.running(0));
    Finding finding = only("SERVICE_NOT_STARTING service/shop_web");
    assertEquals(Duration.ofMinutes(15), finding.code().delay());
  }

  @Test
  void leavesErrorsOfPendingDeploymentToTheHealthGate() throws InterruptedException {
    fixture.deploy("shop", FILE.formatted(2), Map.of());
    observe(web -> web.running(0).error(CRASH).lastExit(LOOP));
    only("SERVICE_NOT_STARTING service/shop_web");
  }

  @Test
  void keepsCrashLoopWhileTheContainerBrieflyRuns() {
    observe(web -> web.running(0).error(CRASH).lastExit(LOOP));
    inputs.open(only("SERVICE_CRASH_LOOP service/shop_web"));
    observe(web -> web.running(1));
    only("SERVICE_CRASH_LOOP service/shop_web");
    observe(web -> web.error(Optional.empty()).lastExit(Optional.empty()));
    assertEquals(List.of(), inputs.summary());
  }

  @Test
  void ignoresServiceThatRunsAfterCrashingAtStartUp() {
    observe(web -> web.error(CRASH).lastExit(LOOP));
    assertEquals(List.of(), inputs.summary());
  }

  @Test
  void keepsFindingWhileServicesAreUnknown() {
    observe(web -> web.running(0).error(CRASH));
    inputs.open(only("SERVICE_DEGRADED service/shop_web"));
    inputs.statuses(status ->
        status.withCluster(
            status.cluster().map(swarm -> swarm.withStacks(Fact.unknown("timed out")))));
    assertTrue(inputs.summary().contains("SERVICE_DEGRADED service/shop_web"));
  }

  @Test
  void reportsFailedHealthCheckInsteadOfExitCodeZero() {
    observe(web ->
        web.running(0)
            .error(Optional.of(TaskError.of("exited with code 0 (on pi2)")))
            .lastExit(LOOP));
    reportUnhealthyContainer();
    String message = only("SERVICE_UNHEALTHY service/shop_web").message();
    assertWording(message);
  }

  /** With the restart condition on-failure, swarm does not restart such a container. */
  @Test
  void unhealthyContainerDoesNotCountAsCompleted() {
    observe(
        web -> web.desired(0).running(0).lastExit(Optional.of(new Exit(Optional.of("c1"), false))));
    assertEquals(List.of(), inputs.summary());
    reportUnhealthyContainer();
    only("SERVICE_UNHEALTHY service/shop_web");
  }

  private void reportUnhealthyContainer() {
    inputs.status(
        HealthInputs.PI2,
        status -> status.toBuilder().unhealthyContainers(Optional.of(List.of("c1"))).build());
  }

  @Test
  void mentionsPinnedServiceInTheFindingOfItsNode() {
    pinToPi3();
    inputs.unreachable(HealthInputs.PI3);
    Finding finding = only("NODE_UNREACHABLE node/pi3");
    assertEquals(
        List.of(EventSubject.Kind.SERVICE.named("shop_web"), EventSubject.Kind.STACK.named("shop")),
        finding.affected());
    assertTrue(finding.message().contains("/srv/data"), finding.message());
  }

  @Test
  void explainsPinnedServiceOnDrainedNodeWithoutSchedulerText() {
    pinToPi3();
    SwarmNode member = inputs.build().cluster().member(HealthInputs.PI3).orElseThrow();
    SwarmNode drained =
        new SwarmNode(
            member.id(),
            member.hostname(),
            member.address(),
            member.role(),
            Availability.DRAIN,
            member.labels(),
            member.state(),
            member.version());
    inputs.statuses(
        status -> status.withCluster(status.cluster().map(swarm -> swarm.withNode(drained))));
    Finding finding = inputs.findings().getFirst();
    assertTrue(finding.concerns(EventSubject.Kind.STACK.named("shop")));
    assertTrue(finding.message().contains("/srv/data"), finding.message());
    assertFalse(finding.message().contains("scheduler-text"), finding.message());
    assertTrue(finding.remedy().contains("pcctl node activate pi3"), finding.remedy());
  }

  private void pinToPi3() {
    TaskError error =
        new TaskError(
            TaskError.Cause.NODE_UNAVAILABLE, "scheduler-text", Optional.of(HealthInputs.PI3));
    observe(web ->
        web.running(0).error(Optional.of(error)).pinnedTo(List.of(new HostPath("/srv/data"))));
  }

  @Test
  void unreachableNodeDoesNotHideCrashOnAnotherNode() {
    observe(web -> web.running(0).error(CRASH).lastExit(LOOP));
    inputs.unreachable(HealthInputs.PI3);
    assertEquals(
        List.of("NODE_UNREACHABLE node/pi3", "SERVICE_CRASH_LOOP service/shop_web"),
        inputs.summary());
  }

  @Test
  void pausedUpdateHidesItsFailingTasks() throws InterruptedException {
    fixture.deploy("shop", FILE.formatted(2), Map.of());
    advance(6);
    fixture.observePause("shop");
    observe(web -> web.running(0).error(CRASH).lastExit(LOOP));
    Finding finding = only("DEPLOYMENT_FAILED stack/shop");
    assertWording(finding.message());
    assertWording(finding.remedy());
  }

  @Test
  void automaticRollbackIsAdviceThatItsRemedyClears() throws InterruptedException {
    fixture.deployAndFail("shop", FILE.formatted(2));
    advance(10);
    Finding finding = only("DEPLOYMENT_ROLLED_BACK stack/shop");
    assertEquals(Severity.INFO, finding.severity());
    assertWording(finding.remedy());

    fixture.perform("shop", "rollback");
    advance(6);
    assertEquals(List.of(), inputs.summary());
  }
}
