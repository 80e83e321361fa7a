package org.personalcontainers.core.spec;

import java.time.Duration;

/** The time after which the swarm marks an unresponsive node as down. */
public record FailoverSpec(Duration after) {
  /**
   * With a shorter heartbeat, healthy nodes were marked as down in tests when the leader failed.
   */
  public static final Duration MIN_HEARTBEAT = Duration.ofSeconds(2);

  /** The shortest safe value. */
  public static final FailoverSpec DEFAULT = new FailoverSpec(MIN_HEARTBEAT.multipliedBy(3));

  public FailoverSpec {
    if (after.compareTo(Duration.ZERO) <= 0) {
      throw new IllegalArgumentException("failover.after must be positive");
    }
  }

  /**
   * Returns the heartbeat period. The swarm marks a node as down after about three missed
   * heartbeats.
   */
  public Duration heartbeat() {
    Duration third = after.dividedBy(3);
    return third.compareTo(MIN_HEARTBEAT) < 0 ? MIN_HEARTBEAT : third;
  }
}
