package org.personalcontainers.manager.monitoring.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.personalcontainers.core.status.StandbyStatus.ImageState.FAILED;
import static org.personalcontainers.core.status.StandbyStatus.ImageState.NOT_PULLED;
import static org.personalcontainers.core.status.StandbyStatus.ImageState.PRESENT;
import static org.personalcontainers.core.status.StandbyStatus.ImageState.PULLING;
import static org.personalcontainers.manager.control.state.BlockVolumeFixture.HOLDER;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.plan.BlockPlacement;
import org.personalcontainers.core.plan.FailoverCheck;
import org.personalcontainers.core.status.FailoverObstacle;
import org.personalcontainers.core.status.FailoverObstacle.Cause;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.StandbyStatus;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.state.BlockVolumeFixture;

/** The stack's two services use one block volume on pi2, and 500 MiB each. */
class FailoverReadinessTest {
  private static final NodeName PI1 = new NodeName("pi1");
  private static final NodeName PI3 = new NodeName("pi3");
  private final BlockVolumeFixture fixture = new BlockVolumeFixture();
  private final StackName stack = fixture.input().stacks().firstKey();

  @BeforeEach
  void pullEverywhere() {
    schedule(0);
    fixture.reportStandby(HOLDER, PRESENT, 2000, 500);
    others(PRESENT, 2000);
  }

  private void schedule(long reservedMemory, String... constraints) {
    fixture.changeServices(service ->
        service.scheduling(
            new ServiceStatus.Scheduling(List.of(constraints), reservedMemory, true)));
  }

  private void others(StandbyStatus.ImageState state, long memory) {
    fixture.reportStandby(PI1, state, memory, 0);
    fixture.reportStandby(PI3, state, memory, 0);
  }

  private FailoverCheck check() {
    return new FailoverCheck(fixture.input(), stack);
  }

  private void assertObstacle(Cause cause) {
    assertEquals(Optional.of(false), check().failsOver());
    for (FailoverObstacle obstacle : check().obstacles()) {
      assertEquals(cause, obstacle.cause());
      assertEquals(Set.of(HOLDER), obstacle.nodes());
    }
    assertEquals(
        cause == Cause.IMAGE_MISSING || cause == Cause.MEMORY,
        HealthInputs.of(fixture.cluster()).findings().stream()
            .anyMatch(it -> it.code() == FindingCode.FAILOVER_NOT_READY));
  }

  private NodeName successor() {
    BlockPlacement placement = new BlockPlacement(fixture.input());
    return placement.candidates(placement.claims().firstEntry().getValue().group()).stream()
        .filter(node -> !node.equals(HOLDER))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void failsOverToTheOnlyNodeWithTheImages() {
    fixture.reportStandby(PI1, FAILED, 8000, 0);
    assertEquals(Optional.of(true), check().failsOver());
    assertEquals(PI3, successor());
  }

  @Test
  void prefersTheNodeWithMoreFreeMemory() {
    assertEquals(PI1, successor());
    fixture.reportStandby(PI3, PRESENT, 4000, 0);
    assertEquals(PI3, successor());
  }

  @Test
  void tellsWhyTheImagesAreMissing() {
    others(PULLING, 2000);
    assertObstacle(Cause.IMAGE_PULLING);
    others(NOT_PULLED, 2000);
    assertObstacle(Cause.PULL_TURNED_OFF);
    others(FAILED, 2000);
    assertObstacle(Cause.IMAGE_MISSING);
  }

  @Test
  void needsOneNodeWithMemoryForAllServicesOfTheVolume() {
    others(PRESENT, 900);
    assertObstacle(Cause.MEMORY);
  }

  @Test
  void countsReservationsThatExceedTheUsage() {
    schedule(1200);
    assertObstacle(Cause.MEMORY);
  }

  @Test
  void reportsConstraintWithoutFinding() {
    schedule(0, "node.hostname == pi2");
    assertObstacle(Cause.CONSTRAINT);
  }
}
