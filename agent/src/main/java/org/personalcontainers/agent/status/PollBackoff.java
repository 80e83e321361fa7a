package org.personalcontainers.agent.status;

import java.time.Duration;
import org.personalcontainers.core.status.SwarmStatus;

/**
 * Computes the interval until the next observation. Swarm sends no events for tasks on other nodes,
 * so the agent polls while a service has not converged: one second after a change, with exponential
 * backoff while nothing changes.
 */
final class PollBackoff {
  private static final Duration INITIAL_INTERVAL = Duration.ofSeconds(1);

  private final Duration maxInterval;
  private String lastHash = "";
  private Duration interval = INITIAL_INTERVAL;

  /**
   * Creates the backoff.
   *
   * @param maxInterval the interval when all services have converged
   */
  PollBackoff(Duration maxInterval) {
    this.maxInterval = maxInterval;
  }

  /** Returns the interval after the given observation. */
  Duration nextInterval(StatusSnapshot snapshot) {
    if (!hasUnconvergedServices(snapshot)) {
      return maxInterval;
    }
    interval =
        snapshot.hash().equals(lastHash)
            ? min(interval.multipliedBy(2), maxInterval)
            : INITIAL_INTERVAL;
    lastHash = snapshot.hash();
    return min(interval, maxInterval);
  }

  private static Duration min(Duration first, Duration second) {
    return first.compareTo(second) < 0 ? first : second;
  }

  /** Returns whether any service has not converged, ignoring those in a crash loop. */
  static boolean hasUnconvergedServices(StatusSnapshot snapshot) {
    return snapshot
        .stableStatus()
        .cluster()
        .flatMap(SwarmStatus::stacks)
        .ifKnown()
        .filter(stacks ->
            stacks.values().stream()
                .flatMap(stack -> stack.services().values().stream())
                .anyMatch(service -> !service.isHealthy()))
        .isPresent();
  }
}
