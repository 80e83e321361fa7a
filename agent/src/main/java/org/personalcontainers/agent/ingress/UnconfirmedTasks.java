package org.personalcontainers.agent.ingress;

import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.personalcontainers.agent.jobs.MonotonicClock;
import org.personalcontainers.core.status.Fact;

/**
 * Routes to tasks whose start the swarm cannot confirm. A node starts its tasks without a swarm
 * leader, but can report them only after the election. See ADR 23. Not thread-safe.
 */
final class UnconfirmedTasks {
  /** Ignores a fetch that fails at once, for example because a service was just removed. */
  private static final Duration MIN_OUTAGE = DockerQuerySession.TIMEOUT;

  /** An older snapshot adds no routes, because its addresses may belong to other tasks by now. */
  private static final Duration MAX_OUTAGE = Duration.ofMinutes(2);

  /** A node retries its connection to the new leader at least every 13 s. */
  private static final Duration REPORT_DELAY = Duration.ofSeconds(30);

  private final MonotonicClock clock;

  /** A new app can show its setup page to anyone until its first health check passes. */
  private final Set<String> servicesThatRan = new HashSet<>();

  private Optional<RoutingSnapshot> last = Optional.empty();
  private Duration lastFetchedAt = Duration.ZERO;
  private Set<String> routed = Set.of();
  private Duration routedUntil = Duration.ZERO;

  UnconfirmedTasks(MonotonicClock clock) {
    this.clock = clock;
  }

  /** Returns what the ingress is told, given the result of the latest fetch. */
  Fact<RoutingSnapshot> apply(Fact<RoutingSnapshot> fetched) {
    Duration now = clock.now();
    Duration outage = now.minus(lastFetchedAt);
    if (fetched instanceof Fact.Known<RoutingSnapshot>(RoutingSnapshot snapshot)) {
      last = Optional.of(snapshot);
      lastFetchedAt = now;
      servicesThatRan.retainAll(snapshot.serviceIds());
      servicesThatRan.addAll(snapshot.runningServiceIds());
      routed =
          now.compareTo(routedUntil) < 0
              ? awaitedTasks().stream().filter(routed::contains).collect(Collectors.toSet())
              : Set.of();
    } else if (outage.compareTo(MIN_OUTAGE) > 0 && outage.compareTo(MAX_OUTAGE) < 0) {
      routed = awaitedTasks();
      routedUntil = now.plus(REPORT_DELAY);
    } else {
      return fetched;
    }
    return routed.isEmpty() ? fetched : Fact.known(last.orElseThrow().withRunning(routed));
  }

  /** Returns the starting tasks of the services that have run before and have no running task. */
  private Set<String> awaitedTasks() {
    Set<String> down = new HashSet<>(servicesThatRan);
    last.map(RoutingSnapshot::runningServiceIds).ifPresent(down::removeAll);
    return last.map(snapshot -> snapshot.startingTaskIds(down)).orElse(Set.of());
  }
}
