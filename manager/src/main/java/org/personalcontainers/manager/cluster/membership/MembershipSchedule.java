package org.personalcontainers.manager.cluster.membership;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import org.personalcontainers.core.spec.NodeName;

/** Schedules membership passes, backing off while nothing changes. */
final class MembershipSchedule {
  /** The initial interval between passes while there is work to do. */
  static final Duration MIN_INTERVAL = Duration.ofSeconds(2);

  /** How often the leader verifies the identity of all managers. */
  static final Duration HEALTH_CHECK_INTERVAL = Duration.ofSeconds(30);

  private final LongSupplier nanoClock;
  private Duration interval = MIN_INTERVAL;
  private long lastPassAt;
  private Set<NodeName> lastReachable = Set.of();

  MembershipSchedule(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    this.lastPassAt = nanoClock.getAsLong() - HEALTH_CHECK_INTERVAL.toNanos();
  }

  /**
   * Returns whether a pass is due. A change in the reachable nodes resets the backoff, because
   * earlier passes may have failed for lack of that node.
   *
   * @param reachable the reachable nodes
   */
  boolean isDue(boolean converged, Set<NodeName> reachable) {
    if (!reachable.equals(lastReachable)) {
      lastReachable = Set.copyOf(reachable);
      interval = MIN_INTERVAL;
    }
    Duration delay = converged ? HEALTH_CHECK_INTERVAL : interval;
    return nanoClock.getAsLong() - lastPassAt >= delay.toNanos();
  }

  void onPassStarted() {
    lastPassAt = nanoClock.getAsLong();
  }

  void onPassEnded(boolean changed) {
    interval =
        changed
            ? MIN_INTERVAL
            : Collections.min(List.of(interval.multipliedBy(2), HEALTH_CHECK_INTERVAL));
  }
}
