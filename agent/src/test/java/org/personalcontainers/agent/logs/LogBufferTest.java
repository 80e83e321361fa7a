package org.personalcontainers.agent.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.personalcontainers.agent.logs.LogBuffer.Demand;
import org.personalcontainers.agent.logs.LogBuffer.OverflowPolicy;
import org.personalcontainers.core.api.workload.StackLogs.Line;
import org.personalcontainers.core.api.workload.StackLogs.Stream;
import org.personalcontainers.core.compose.ServiceName;

/** Tests the size limits. */
class LogBufferTest {
  private static Line line(int second, String text) {
    return new Line(
        Instant.ofEpochSecond(second), new ServiceName("web"), "pi1", "t", Stream.STDOUT, text);
  }

  @Test
  void dropsOldestLinesWhenFull() {
    LogBuffer buffer = new LogBuffer(OverflowPolicy.KEEP_NEWEST, 1);
    for (int second = LogBuffer.MAX_LINES + 10; second > 0; second--) {
      assertEquals(Demand.MORE, buffer.add(line(second, "x")));
    }
    assertEquals(LogBuffer.MAX_LINES, buffer.lines().size());
    assertEquals(Instant.ofEpochSecond(11), buffer.lines().getFirst().at());
    assertTrue(buffer.notices().getFirst().contains("older lines were omitted"));
  }

  @Test
  void limitsTotalCharacters() {
    LogBuffer buffer = new LogBuffer(OverflowPolicy.KEEP_NEWEST, 1);
    String half = "x".repeat(LogBuffer.MAX_CHARACTERS / 2);
    for (int second = 1; second < 6; second++) {
      buffer.add(line(second, half));
    }
    assertEquals(2, buffer.lines().size());
    buffer.add(line(9, "x".repeat(2 * LogBuffer.MAX_CHARACTERS)));
    assertEquals(1, buffer.lines().size());
  }

  @Test
  void stopsReadingWhenFullWhileFollowing() {
    LogBuffer buffer = new LogBuffer(OverflowPolicy.KEEP_OLDEST, 1);
    for (int second = 0; second < LogBuffer.MAX_LINES; second++) {
      assertEquals(Demand.MORE, buffer.add(line(second, "x")));
    }
    assertEquals(Demand.ENOUGH, buffer.add(line(9_999, "x")));
    assertEquals(LogBuffer.MAX_LINES, buffer.lines().size());
    assertTrue(buffer.notices().isEmpty());
  }
}
