package org.personalcontainers.manager.workload.certificates;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.personalcontainers.core.value.NodeName;

/**
 * Limits how long an order waits for ingress nodes to install its challenge response. Not
 * thread-safe.
 */
final class ChallengeWaitTimer {
  private static final Duration MAX_WAIT = Duration.ofMinutes(10);

  /** ACME orders expire within a week. */
  private static final Duration RETENTION = Duration.ofDays(7);

  private final Map<URI, Instant> since = new HashMap<>();
  private final Map<NodeName, Instant> outdatedSince = new HashMap<>();

  /**
   * Must be called on every check of an order, even if all nodes are ready. Each issued certificate
   * changes the bundle, so a node's timer restarts whenever it has been up to date.
   *
   * @param outdated the nodes that do not have the current bundle
   */
  boolean hasTimedOut(URI order, Collection<NodeName> outdated, Instant now) {
    since.values().removeIf(start -> start.plus(RETENTION).isBefore(now));
    outdatedSince.keySet().retainAll(outdated);
    outdated.forEach(node -> outdatedSince.putIfAbsent(node, now));
    return hasExpired(since.computeIfAbsent(order, _ -> now), now)
        && outdatedSince.values().stream().allMatch(start -> hasExpired(start, now));
  }

  private static boolean hasExpired(Instant start, Instant now) {
    return !now.isBefore(start.plus(MAX_WAIT));
  }
}
