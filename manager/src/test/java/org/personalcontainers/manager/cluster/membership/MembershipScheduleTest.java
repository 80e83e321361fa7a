package org.personalcontainers.manager.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.cluster.membership.RaftMembershipController.MembershipSchedule;

class MembershipScheduleTest {
  private static final Set<NodeName> ONE = Set.of(new NodeName("pi1"));
  private static final Set<NodeName> BOTH = Set.of(new NodeName("pi1"), new NodeName("pi2"));

  private long now;
  private final MembershipSchedule schedule = new MembershipSchedule(() -> now);

  private void advance(Duration time) {
    now += time.toNanos();
  }

  private void runUnchangedPasses(int times) {
    for (int count = 0; count < times; count++) {
      schedule.onPassStarted();
      schedule.onPassEnded(false);
    }
  }

  private Duration untilDue(boolean converged) {
    long start = now;
    while (!schedule.isDue(converged, ONE)) {
      advance(Duration.ofSeconds(1));
    }
    return Duration.ofNanos(now - start);
  }

  @Test
  void backsOffWhileNothingChanges() {
    assertEquals(Duration.ZERO, untilDue(false));
    runUnchangedPasses(1);
    assertEquals(Duration.ofSeconds(4), untilDue(false));
    runUnchangedPasses(1);
    assertEquals(Duration.ofSeconds(8), untilDue(false));
    runUnchangedPasses(9);
    assertEquals(MembershipSchedule.HEALTH_CHECK_INTERVAL, untilDue(false));
    schedule.onPassStarted();
    schedule.onPassEnded(true);
    assertEquals(MembershipSchedule.MIN_INTERVAL, untilDue(false));
  }

  @Test
  void resetsBackoffWhenNodeReturns() {
    untilDue(false);
    runUnchangedPasses(9);
    advance(MembershipSchedule.MIN_INTERVAL);
    assertFalse(schedule.isDue(false, ONE));
    assertTrue(schedule.isDue(false, BOTH));
  }

  @Test
  void runsHealthCheckWhenConverged() {
    untilDue(true);
    schedule.onPassStarted();
    schedule.onPassEnded(true);
    assertEquals(MembershipSchedule.HEALTH_CHECK_INTERVAL, untilDue(true));
  }
}
