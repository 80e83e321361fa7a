package org.personalcontainers.manager.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.personalcontainers.manager.health.HealthInputs.NOW;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.Severity;

class FindingTrackerTest {
  private final FindingTracker tracker = new FindingTracker(List.of(), NOW);

  private List<FindingCode> visibleAfter(int seconds, FindingCode... codes) {
    Instant time = NOW.plusSeconds(seconds);
    List<Finding> conditions =
        Stream.of(codes)
            .map(code -> new Finding(code, Severity.WARNING, EventSubject.CLUSTER, time, "", ""))
            .toList();
    tracker.update(conditions, time);
    return tracker.visible(conditions, time).stream().map(Finding::code).toList();
  }

  @Test
  void showsOnlyTheFirstUnconfirmedConditionWhileRecovering() {
    assertEquals(
        List.of(FindingCode.NODE_UNREACHABLE),
        visibleAfter(0, FindingCode.NODE_UNREACHABLE, FindingCode.NODE_NOT_READY));
  }

  @Test
  void namesNetworkFaultOnlyAfterItsDelay() {
    FindingCode partition = FindingCode.NETWORK_PARTITION;
    assertEquals(List.of(FindingCode.HEALTH_UNKNOWN), visibleAfter(0, partition));
    assertEquals(List.of(partition), visibleAfter(30, partition));
  }

  @Test
  void keepsLongDelaysWhileRecovering() {
    assertEquals(List.of(), visibleAfter(0, FindingCode.SERVICE_NOT_STARTING));
  }
}
