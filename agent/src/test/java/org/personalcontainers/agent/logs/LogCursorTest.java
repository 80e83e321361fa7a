package org.personalcontainers.agent.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.personalcontainers.agent.logs.LogEndpoint.LogCursor;
import org.personalcontainers.core.api.workload.StackLogs.Line;
import org.personalcontainers.core.api.workload.StackLogs.Stream;
import org.personalcontainers.core.compose.ServiceName;

/** Tests how a client's position is tracked and encoded. */
class LogCursorTest {
  private static final Instant NOW = Instant.ofEpochSecond(1_000, 7);

  private static Line line(String task, long second) {
    return new Line(
        Instant.ofEpochSecond(second), new ServiceName("web"), "pi1", task, Stream.STDOUT, "");
  }

  @Test
  void roundTripsThroughText() {
    LogCursor cursor = LogCursor.at(NOW).advance(List.of(line("t1", 999), line("t2", 995)), NOW);
    assertEquals("1000.000000007_t1~999.000000000_t2~995.000000000", cursor.toString());
    assertEquals(cursor, LogCursor.parse(cursor.toString()));
    assertEquals(LogCursor.at(NOW), LogCursor.parse(LogCursor.at(NOW).toString()));
  }

  @Test
  void tracksEachTaskSeparately() {
    LogCursor cursor = LogCursor.at(NOW).advance(List.of(line("t1", 999)), NOW);
    assertTrue(cursor.hasRead(line("t1", 999)));
    assertFalse(cursor.hasRead(line("t1", 1_000)));
    assertFalse(cursor.hasRead(line("t2", 998)));
  }

  @Test
  void ignoresClockThatIsAhead() {
    LogCursor cursor = LogCursor.at(NOW).advance(List.of(line("fast", 9_000), line("t", 999)), NOW);
    assertEquals(NOW, cursor.latest());
    assertTrue(cursor.hasRead(line("fast", 9_000)));
    assertFalse(cursor.hasRead(line("fast", 9_001)));
  }

  @Test
  void fitsIntoRequestUrl() {
    List<Line> many = new ArrayList<>();
    for (int task = 0; task < 1_000; task++) {
      many.add(line("0123456789012345678901" + (100 + task), 1_000));
    }
    Instant later = NOW.plusSeconds(60);
    LogCursor cursor = LogCursor.at(NOW).advance(many, later);
    assertTrue(cursor.toString().length() < 4_000, cursor.toString());
    assertEquals(1, cursor.advance(List.of(line("t", 1_050)), later).tasks().size());
  }
}
