package org.personalcontainers.manager.control.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.personalcontainers.manager.control.state.BlockVolumeFixture.HOLDER;
import static org.personalcontainers.manager.control.state.BlockVolumeFixture.VOLUME;
import static org.personalcontainers.manager.monitoring.health.GoldenWording.assertWording;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.status.BlockStatus;
import org.personalcontainers.core.value.NodeName;

class BlockVolumeEventsTest {
  private final BlockVolumeFixture fixture = new BlockVolumeFixture();
  private final List<EventType> types = new ArrayList<>();
  private final List<String> messages = new ArrayList<>();
  private Instant now = Instant.EPOCH;
  private final BlockVolumeEvents events =
      new BlockVolumeEvents(
          (type, _, message) -> {
            types.add(type);
            messages.add(message);
          },
          () -> now);

  private void passAfter(Duration time) {
    now = now.plus(time);
    events.onPlanned(fixture.input());
  }

  @Test
  void countsFailoverFromTheLossOfTheNode() {
    NodeName next = new NodeName("pi3");
    passAfter(Duration.ZERO);
    fixture
        .cluster()
        .observe(HOLDER, new Observation.Unreachable("timed out", Duration.ofSeconds(8)));
    fixture.record(HOLDER, HOLDER);
    passAfter(Duration.ofMinutes(5));
    fixture.record(next, HOLDER);
    passAfter(Duration.ofSeconds(2));
    assertEquals(List.of(EventType.NODE_FENCED), types);

    fixture.report(next, BlockStatus.State.MOUNTED, 1, 0);
    passAfter(Duration.ofSeconds(3));
    fixture.record(next);
    passAfter(Duration.ofSeconds(3));

    assertEquals(
        List.of(EventType.NODE_FENCED, EventType.VOLUME_MOVED, EventType.NODE_READMITTED), types);
    assertWording(String.join("\n", messages));
  }

  @Test
  void remembersAnIoErrorForAnHourAfterTheRemount() {
    fixture.report(HOLDER, BlockStatus.State.FAILED, 0, 0);
    passAfter(Duration.ZERO);
    fixture.report(HOLDER, BlockStatus.State.MOUNTED, 1, 0);
    passAfter(Duration.ofSeconds(4));

    assertEquals(List.of(EventType.VOLUME_REMOUNTED), types);
    assertEquals(Map.of(VOLUME, HOLDER), events.ioErrors());
    passAfter(Duration.ofHours(1));
    assertEquals(Map.of(), events.ioErrors());
  }
}
