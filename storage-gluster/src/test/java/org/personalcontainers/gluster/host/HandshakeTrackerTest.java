package org.personalcontainers.gluster.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterPeer.Connection;
import org.personalcontainers.core.status.GlusterPeer.State;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.volume.PeerId;

class HandshakeTrackerTest {
  private static final PeerId SECOND = new PeerId("second");

  private long seconds;
  private final HandshakeTracker tracker =
      new HandshakeTracker(Duration.ofMinutes(1), () -> Duration.ofSeconds(seconds).toNanos());

  private State after(int elapsed, Connection connection, State state) {
    seconds += elapsed;
    GlusterPeer peer = new GlusterPeer(SECOND, "pi2", connection, state);
    GlusterPool pool = new GlusterPool(new PeerId("first"), new TreeMap<>(Map.of(SECOND, peer)));
    return tracker.markStuck(pool).peers().values().iterator().next().state();
  }

  @Test
  void marksHandshakeStuckAfterOneMinute() {
    assertEquals(State.JOINING, after(0, Connection.CONNECTED, State.JOINING));
    assertEquals(State.JOINING, after(60, Connection.CONNECTED, State.JOINING));
    assertEquals(State.HANDSHAKE_INTERRUPTED, after(1, Connection.CONNECTED, State.JOINING));
    assertEquals(State.IN_CLUSTER, after(1, Connection.CONNECTED, State.IN_CLUSTER));
    assertEquals(State.JOINING, after(1, Connection.CONNECTED, State.JOINING));
  }

  @Test
  void restartsTimeoutAfterReset() {
    after(0, Connection.CONNECTED, State.JOINING);
    tracker.reset();
    assertEquals(State.JOINING, after(70, Connection.CONNECTED, State.JOINING));
  }

  @Test
  void restartsTimeoutWhenPeerReconnects() {
    after(0, Connection.CONNECTED, State.JOINING);
    assertEquals(State.JOINING, after(70, Connection.DISCONNECTED, State.JOINING));
    assertEquals(State.JOINING, after(70, Connection.CONNECTED, State.JOINING));
    assertEquals(State.HANDSHAKE_INTERRUPTED, after(61, Connection.CONNECTED, State.JOINING));
  }

  @Test
  void settlesThreeSecondsAfterPoolChange() {
    after(0, Connection.CONNECTED, State.JOINING);
    assertFalse(tracker.isSettling(), "the first observation shows no change");
    after(1, Connection.CONNECTED, State.IN_CLUSTER);
    assertTrue(tracker.isSettling());
    after(2, Connection.CONNECTED, State.IN_CLUSTER);
    assertTrue(tracker.isSettling());
    after(1, Connection.CONNECTED, State.IN_CLUSTER);
    assertFalse(tracker.isSettling());
  }

  /** Otherwise a node that pauses briefly could reset its state just after the pool added it. */
  @Test
  void judgesSettlingByObservationTime() {
    assertFalse(tracker.isSettling(), "not observed yet");
    after(0, Connection.CONNECTED, State.JOINING);
    after(1, Connection.CONNECTED, State.IN_CLUSTER);
    seconds += 60;
    assertTrue(tracker.isSettling());
  }
}
