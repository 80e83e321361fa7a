package org.personalcontainers.manager.workload.gate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.api.workload.StackList;
import org.personalcontainers.core.api.workload.StackList.State;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.HealthGate.Status;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.database.DatabaseEngine;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.status.TaskError;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.manager.workload.stack.ServiceListBuilder;

/** Deploys through the API, and plays the part of swarm between the passes of the planner. */
class StartOrderTest {
  private static final StackName SHOP = new StackName("shop");
  private static final String FILE =
      """
      services:
        db: {image: 'postgres:%1$d'}
        migrate:
          image: shop:%1$d
          depends_on: {db: {condition: service_healthy}}
        cache: {image: redis, healthcheck: {test: [CMD, ping]}}
        web:
          image: shop:%1$d
          depends_on:
            migrate: {condition: service_completed_successfully}
            cache: {condition: %2$s, required: %3$s}
      """;

  private final StackApiFixture fixture = new StackApiFixture();
  private final HealthGateController gate =
      fixture.users().fixture().healthGate(HealthGateController.Timing.DEFAULT);
  private Duration now = Duration.ZERO;

  @BeforeEach
  void disableHealthGateOfFixture() {
    fixture.cluster().setController(() -> {});
  }

  private static ServiceStatus.Builder starting(ServiceStatus.Builder status) {
    return status.running(0).awaitsHealthcheck(true);
  }

  private static ServiceStatus.Builder running(ServiceStatus.Builder status) {
    return status.running(1).awaitsHealthcheck(false).error(Optional.empty());
  }

  private static ServiceStatus.Builder completed(ServiceStatus.Builder status) {
    return status.running(0).desired(0);
  }

  private static ServiceStatus.Builder failed(ServiceStatus.Builder status) {
    return status.running(0).error(Optional.of(TaskError.of("exited with code 3")));
  }

  private void submit(int version, String condition, boolean required) throws InterruptedException {
    fixture.deployUnobserved("shop", FILE.formatted(version, condition, required));
  }

  private PlanningInput input() {
    return fixture.cluster().lastPass().orElseThrow().input();
  }

  private Optional<StackStatus> observed() {
    return input().observedStack(SHOP);
  }

  /** Executes the planned deployment, if any, and returns the services that it has changed. */
  private List<String> pass() {
    Optional<SwarmStep.DeployStack> step =
        fixture.cluster().lastPass().orElseThrow().plan().steps().stream()
            .filter(SwarmStep.DeployStack.class::isInstance)
            .map(SwarmStep.DeployStack.class::cast)
            .findFirst();
    if (step.isEmpty()) {
      return List.of();
    }
    SortedMap<ServiceName, ServiceStatus> services =
        new TreeMap<>(observed().map(StackStatus::services).orElseGet(TreeMap::new));
    long version = observed().map(StackStatus::asOf).orElse(0L) + 1;
    List<String> changed = new ArrayList<>();
    fixture
        .desired("shop")
        .services()
        .forEach((name, hash) -> {
          Optional<ContentHash> before =
              Optional.ofNullable(services.get(name)).flatMap(ServiceStatus::content);
          if (!step.get().deferred().contains(name) && !before.equals(Optional.of(hash))) {
            changed.add(name.value());
            services.put(
                name,
                ServiceStatus.builder("image")
                    .content(Optional.of(hash))
                    .version(version)
                    .running(0)
                    .database(name.value().equals("db"))
                    .build());
          }
        });
    assertFalse(changed.isEmpty(), "the step has no effect");
    for (NodeStatus status : input().statuses().values()) {
      Fact<SwarmStatus> swarm =
          status.cluster().map(all -> all.withStack(SHOP, new StackStatus(services)));
      fixture
          .cluster()
          .observe(status.node(), new Observation.Reachable(status.withCluster(swarm), List.of()));
    }
    return changed;
  }

  private List<String> after(String service, UnaryOperator<ServiceStatus.Builder> change) {
    fixture.observeService("shop", service, change);
    return pass();
  }

  private Status gateAfter(Duration time) throws InterruptedException {
    for (Duration end = now.plus(time); now.compareTo(end) < 0; now = now.plusSeconds(5)) {
      gate.runPass(now);
    }
    return fixture.desired("shop").gate().orElseThrow().status();
  }

  private StackList.Service listed(String service) {
    return ServiceListBuilder.services(input(), fixture.desired("shop"), observed()).stream()
        .filter(it -> it.name().value().equals(service))
        .findFirst()
        .orElseThrow();
  }

  private void startUntilMigration(String condition, boolean required) throws InterruptedException {
    submit(17, condition, required);
    assertEquals(List.of("db"), pass());
    assertEquals(List.of(), after("db", StartOrderTest::starting));
    assertEquals(List.of("cache", "migrate"), after("db", StartOrderTest::running));
  }

  private void startAll() throws InterruptedException {
    startUntilMigration("service_started", true);
    after("cache", StartOrderTest::running);
    assertEquals(List.of("web"), after("migrate", StartOrderTest::completed));
    after("web", StartOrderTest::running);
    assertEquals(Status.PASSED, gateAfter(Duration.ofSeconds(10)));
  }

  @Test
  void waitsForEachCondition() throws InterruptedException {
    startUntilMigration("service_healthy", true);
    assertEquals(List.of(), after("migrate", StartOrderTest::running));
    assertEquals(State.WAITING, listed("web").state());
    assertEquals("waiting for migrate, cache", listed("web").note());
    assertEquals(List.of(), after("migrate", StartOrderTest::completed));
    assertEquals(List.of(), after("cache", StartOrderTest::starting));
    assertEquals(List.of("web"), after("cache", StartOrderTest::running));
  }

  @Test
  void startedDependencyMustRunOrHaveExited() throws InterruptedException {
    startUntilMigration("service_started", true);
    assertEquals(List.of(), after("migrate", StartOrderTest::completed));
    assertEquals(List.of(), after("cache", StartOrderTest::starting));
    var exit = Optional.of(new ServiceStatus.Exit(Optional.of("c1"), false));
    assertEquals(List.of("web"), after("cache", status -> failed(status).lastExit(exit)));
  }

  @Test
  void automaticRollbackDoesNotNeedTheOldMigrationToSucceed() throws InterruptedException {
    startAll();
    submit(18, "service_started", true);
    pass();
    after("db", StartOrderTest::running);
    after("migrate", StartOrderTest::completed);
    after("web", StartOrderTest::failed);
    gateAfter(Duration.ofSeconds(35));
    assertTrue(fixture.desired("shop").rollback().isPresent());

    assertEquals(List.of("db"), pass());
    assertEquals(List.of("migrate"), after("db", StartOrderTest::running));
    assertEquals(List.of("web"), after("migrate", StartOrderTest::failed));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void onlyRequiredDependencyBlocksAfterItHasFailed(boolean required) throws InterruptedException {
    startUntilMigration("service_healthy", required);
    assertEquals(List.of(), after("migrate", StartOrderTest::completed));
    assertEquals(required ? List.of() : List.of("web"), after("cache", StartOrderTest::failed));
  }

  @Test
  void failedJobFailsTheDeploymentWithoutStartingItsDependents() throws InterruptedException {
    startUntilMigration("service_started", true);
    after("cache", StartOrderTest::running);
    assertEquals(List.of(), after("migrate", StartOrderTest::failed));
    assertEquals(Status.FAILED, gateAfter(Duration.ofSeconds(20)));
  }

  @Test
  void deploymentFailsOnlyIfTheDatabaseNeverFinishesStarting() throws InterruptedException {
    submit(17, "service_started", true);
    pass();
    after("db", StartOrderTest::starting);

    assertEquals(Status.PENDING, gateAfter(DatabaseEngine.START_TIMEOUT));
    assertEquals("waiting for db", listed("cache").note());
    assertEquals(Status.FAILED, gateAfter(Duration.ofSeconds(10)));
    assertEquals(
        Optional.of(new ServiceName("db")),
        fixture.desired("shop").gate().orElseThrow().problems().getFirst().service());
  }

  @Test
  void updateKeepsTheOldVersionUntilTheNewMigrationHasCompleted() throws InterruptedException {
    startAll();
    submit(18, "service_started", true);

    assertEquals(List.of("db"), pass());
    assertEquals(List.of("migrate"), after("db", StartOrderTest::running));
    assertEquals(List.of(), after("migrate", StartOrderTest::running));
    assertEquals(List.of("web"), after("migrate", StartOrderTest::completed));
  }

  @Test
  void brokenServiceThatIsUnchangedDoesNotBlockAnUpdate() throws InterruptedException {
    startAll();
    after("cache", StartOrderTest::failed);
    fixture.deployUnobserved(
        "shop", FILE.formatted(17, "service_started", true) + "    environment: {A: b}\n");

    assertEquals(List.of("web"), pass());
  }
}
