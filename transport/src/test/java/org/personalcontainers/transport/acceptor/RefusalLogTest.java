package org.personalcontainers.transport.acceptor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.transport.acceptor.RefusalLog.Reason;

class RefusalLogTest {
  private final List<String> lines = new ArrayList<>();
  private long now;
  private final RefusalLog log = new RefusalLog(() -> now);

  @BeforeEach
  void collectLines() {
    log.logTo(lines::add);
  }

  @Test
  void logsPeerOncePerMinuteAndCountsEveryRefusal() {
    for (int i = 0; i < 10; i++) {
      log.record(Reason.FORBIDDEN, "192.0.2.7", "GET /a");
    }
    now += RefusalLog.WINDOW.toNanos();
    log.record(Reason.FORBIDDEN, "192.0.2.7", "GET /b");
    assertEquals(
        List.of(
            "refused request from 192.0.2.7 (forbidden): GET /a",
            "refused request from 192.0.2.7 (forbidden): GET /b; 9 earlier refusals were not"
                + " logged"),
        lines);
    assertEquals(11, log.count(Reason.FORBIDDEN));
  }

  @Test
  void floodFromManyAddressesDoesNotHideOtherReasons() {
    for (int i = 0; i < 200; i++) {
      log.record(Reason.CONNECTION_LIMIT, "192.0.2." + i, "too many connections");
    }
    assertEquals(RefusalLog.MAX_PEERS, lines.size());
    log.record(Reason.JOIN, "192.0.2.7", "node pi9");
    assertEquals("refused join request from 192.0.2.7 (join): node pi9", lines.getLast());
  }

  @Test
  void replacesControlCharactersAndTruncates() {
    log.record(Reason.JOIN, "a\tb", "x\r\n\u001b[2J\u202ey" + "z".repeat(10_000));
    assertTrue(lines.getFirst().startsWith("refused join request from a?b (join): x???[2J?yz"));
    assertTrue(lines.getFirst().length() < 300);
  }
}
