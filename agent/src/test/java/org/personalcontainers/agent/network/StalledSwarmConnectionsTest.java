package org.personalcontainers.agent.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StalledSwarmConnectionsTest {
  private static final int ESTABLISHED = 1;
  private static final int SYN_SENT = 2;

  @Test
  void selectsConnectionAfterSevenRetransmissions() {
    assertEquals(List.of(), select(46650, 2377, ESTABLISHED, 6));
    assertEquals(List.of(46650), select(46650, 2377, ESTABLISHED, 7));
    assertEquals(List.of(46650), select(46650, 2377, ESTABLISHED, 10));
  }

  @Test
  void ignoresStorageConnection() {
    assertEquals(List.of(), select(46650, 24007, ESTABLISHED, 8));
  }

  @Test
  void ignoresConnectionAttempt() {
    assertEquals(List.of(), select(46650, 2377, SYN_SENT, 8));
  }

  private static List<Integer> select(int from, int to, int state, int retransmissions) {
    return StalledSwarmConnections.localPorts(
        Stream.of(
            "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid",
            "   0: 0B004F0A:%04X 0C004F0A:%04X %02X 000011B1:00000000 01:00001194 %08X     0"
                .formatted(from, to, state, retransmissions)));
  }
}
