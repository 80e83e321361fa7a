package org.personalcontainers.lab.drill.node;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.ClusterEvent;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.value.NodeName;

class OldSystemDiskDrillTest {
  private static final Instant CHANGED_AT = Instant.parse("2026-01-01T12:00:00Z");
  private static final OldSystemDiskDrill.AgeLabel NEW =
      new OldSystemDiskDrill.AgeLabel("new", CHANGED_AT);

  @Test
  void detectsStepsFromOldSpec() {
    assertTrue(NEW.isContradictedBy(later("set labels of pi3 to age=old")));
    assertTrue(NEW.isContradictedBy(later("set labels of pi3 to a.b=c age=old rack=top")));
    assertTrue(NEW.isContradictedBy(later("skipped: set labels of pi3 to age=old: stale fence")));
  }

  @Test
  void ignoresOtherSteps() {
    assertFalse(NEW.isContradictedBy(later("set labels of pi3 to age=new")));
    assertFalse(NEW.isContradictedBy(later("set labels of pi2 to age=old")));
    assertFalse(NEW.isContradictedBy(later("set labels of pi3 to rack=top")));
  }

  /** A starting manager receives earlier events from its peers and renumbers them. */
  @Test
  void ignoresEventsBeforeChange() {
    assertFalse(
        NEW.isContradictedBy(event(CHANGED_AT.minusSeconds(5), "set labels of pi3 to age=old")));
  }

  private static ClusterEvent later(String text) {
    return event(CHANGED_AT.plusSeconds(5), text);
  }

  private static ClusterEvent event(Instant at, String text) {
    return new ClusterEvent(
        1,
        at,
        EventType.STEP_COMPLETED,
        ClusterEvent.Severity.INFO,
        EventSubject.node(new NodeName("pi1")),
        Optional.empty(),
        text);
  }
}
