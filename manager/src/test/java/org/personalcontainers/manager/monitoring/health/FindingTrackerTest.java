package org.personalcontainers.manager.monitoring.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.personalcontainers.manager.monitoring.health.HealthInputs.NOW;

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
  private List<Finding> shown = List.of();

  private List<FindingCode> visibleAfter(int seconds, FindingCode... codes) {
    Instant time = NOW.plusSeconds(seconds);
    List<Finding> conditions =
        Stream.of(codes)
            .map(code -> new Finding(code, Severity.WARNING, EventSubject.CLUSTER, time, "", ""))
            .toList();
    tracker.update(conditions, time);
    shown = tracker.visible(conditions, time);
    return shown.stream().map(Finding::code).toList();
  }

  @Test
  void showsNewProblemsAtOnceAndConfirmsThemLater() {
    visibleAfter(0);
    List<FindingCode> codes = List.of(FindingCode.NODE_UNREACHABLE, FindingCode.VOLUME_DEGRADED);

    assertEquals(codes, visibleAfter(1, codes.toArray(FindingCode[]::new)));
    assertEquals(List.of(), tracker.open());
    assertEquals(codes, visibleAfter(11, codes.toArray(FindingCode[]::new)));
    assertEquals(List.of(true, false), shown.stream().map(Finding::confirmed).toList());
  }

  @Test
  void confirmsFindingOfEarlierLeaderOnlyWhileItExists() {
    Finding old =
        new Finding(
            FindingCode.MANAGER_UNREACHABLE, Severity.WARNING, EventSubject.CLUSTER, NOW, "", "");
    FindingTracker next = new FindingTracker(List.of(old), NOW.plusSeconds(600));

    next.update(List.of(), NOW.plusSeconds(601));
    assertEquals(List.of(old.asUnconfirmed()), next.open());
    next.update(List.of(old), NOW.plusSeconds(602));
    assertEquals(List.of(old), next.open());
  }

  @Test
  void showsBlockedStepOfHealthyClusterOnlyAfterItsDelay() {
    visibleAfter(0);
    FindingCode blocked = FindingCode.RECONCILIATION_BLOCKED;

    assertEquals(List.of(), visibleAfter(1, blocked));
    assertEquals(List.of(blocked), visibleAfter(46, blocked));
  }

  @Test
  void showsFailedCertificateOrderAtOnce() {
    visibleAfter(0);
    FindingCode code = FindingCode.CERTIFICATE_NOT_ISSUED;

    assertEquals(List.of(code), visibleAfter(1, code));
    assertEquals(List.of(), tracker.open());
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
