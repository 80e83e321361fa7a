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
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.TaskError;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.manager.workload.gate.HealthGateController;

/** Deploys an app with a database, and then takes the database away. */
class DatabaseHealthCheckTest {
  private static final EventSubject WEB = EventSubject.Kind.SERVICE.named("shop_web");

  private final StackApiFixture fixture = new StackApiFixture();
  private final HealthInputs inputs = HealthInputs.of(fixture.cluster());

  @BeforeEach
  void deployHealthyStack() throws InterruptedException {
    fixture.deploy("shop", "services: {web: {image: shop}, db: {image: postgres}}\n", Map.of());
    HealthGateController gate =
        fixture.users().fixture().healthGate(HealthGateController.Timing.DEFAULT);
    gate.runPass(Duration.ZERO);
    gate.runPass(Duration.ofSeconds(10));
    assertEquals(List.of(), inputs.summary());
  }

  private Finding only(String summary, UnaryOperator<ServiceStatus.Builder> database) {
    fixture.observeService("shop", "db", db -> database.apply(db.database(true).running(0)));
    assertEquals(List.of(summary), inputs.summary());
    Finding finding = inputs.findings().getFirst();
    assertTrue(finding.concerns(WEB));
    return finding;
  }

  @Test
  void isNotHealthyWhileTheDatabaseRecoversEvenIfItsClientRuns() {
    Finding finding =
        only("DATABASE_UNAVAILABLE service/shop_db", db -> db.awaitsHealthcheck(true));

    assertWording(finding.message() + " " + finding.remedy());
    assertFalse(finding.code().isNormalAtFirst());
  }

  @Test
  void listsClientWithoutTasksAsConsequenceOfTheMove() {
    fixture.observeService("shop", "web", web -> web.running(0));

    assertWording(only("DATABASE_UNAVAILABLE service/shop_db", db -> db).message());
  }

  @Test
  void blamesTheDatabaseThatKeepsExiting() {
    fixture.observeService("shop", "web", web -> web.running(0));

    only(
        "SERVICE_CRASH_LOOP service/shop_db",
        db ->
            db.awaitsHealthcheck(true)
                .error(Optional.of(TaskError.of("exited with code 1")))
                .lastExit(Optional.of(new ServiceStatus.Exit(Optional.of("c1"), true))));
  }
}
