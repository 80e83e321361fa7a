package org.personalcontainers.manager.cluster.peer;

import java.time.Duration;

/** The last failure and the time of the next attempt. */
record PeerBackoff(long dueAt, Duration delay, String failure) {
  static final PeerBackoff NONE = new PeerBackoff(0, Duration.ofMillis(500), "");

  private static final Duration MAX_DELAY = Duration.ofMinutes(1);

  boolean isDue(long now) {
    return failure.isEmpty() || now - dueAt >= 0;
  }

  /** Doubles the delay, up to a minute. */
  PeerBackoff afterFailure(long now, String reason) {
    Duration doubled = delay.multipliedBy(2);
    Duration next = doubled.compareTo(MAX_DELAY) > 0 ? MAX_DELAY : doubled;
    return new PeerBackoff(now + next.toNanos(), next, reason);
  }
}
