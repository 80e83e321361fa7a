package org.personalcontainers.gluster.host;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.volume.PeerId;

/**
 * Distinguishes a running peer handshake from an interrupted one. Gluster reports both the same
 * way, but the first takes a second or two and the second never ends.
 */
final class HandshakeTracker {
  /** A pool adds a peer within this time. Until then its peer list can be incomplete. */
  private static final long SETTLE_TIME = Duration.ofSeconds(3).toNanos();

  private final long timeout;
  private final LongSupplier nanos;
  private final Map<PeerId, Long> startedAt = new HashMap<>();
  private Optional<GlusterPool> last = Optional.empty();
  private long observedAt;
  private long changedAt;

  HandshakeTracker(Duration timeout, LongSupplier nanos) {
    this.timeout = timeout.toNanos();
    this.nanos = nanos;
  }

  /** Returns the pool with those peers marked whose handshake has exceeded the timeout. */
  synchronized GlusterPool markStuck(GlusterPool observed) {
    long now = nanos.getAsLong();
    observedAt = now;
    if (last.filter(observed::equals).isEmpty()) {
      changedAt = last.isEmpty() ? now - SETTLE_TIME : now;
      last = Optional.of(observed);
    }
    TreeMap<PeerId, GlusterPeer> peers = new TreeMap<>(observed.peers());
    startedAt.keySet().retainAll(peers.keySet());
    peers.replaceAll((id, peer) -> isStuck(peer, now) ? asStuck(peer) : peer);
    return new GlusterPool(observed.self(), peers);
  }

  /**
   * Returns true if the pool had changed shortly before the last observation. The time of the
   * observation counts, not the time of this call.
   */
  synchronized boolean isSettling() {
    return last.isPresent() && observedAt - changedAt < SETTLE_TIME;
  }

  /** Call when glusterd restarts or does not respond, because all its handshakes start over. */
  synchronized void reset() {
    startedAt.clear();
  }

  /** The handshake with a disconnected peer is not stuck; it continues when the peer returns. */
  private boolean isStuck(GlusterPeer peer, long now) {
    if (peer.state() != GlusterPeer.State.JOINING
        || peer.connection() != GlusterPeer.Connection.CONNECTED) {
      startedAt.remove(peer.id());
      return false;
    }
    return now - startedAt.computeIfAbsent(peer.id(), _ -> now) > timeout;
  }

  private static GlusterPeer asStuck(GlusterPeer peer) {
    return new GlusterPeer(
        peer.id(), peer.hostname(), peer.connection(), GlusterPeer.State.HANDSHAKE_INTERRUPTED);
  }
}
