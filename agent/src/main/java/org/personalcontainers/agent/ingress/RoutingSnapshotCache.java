package org.personalcontainers.agent.ingress;

import java.time.Duration;
import java.util.Optional;
import org.personalcontainers.agent.jobs.MonotonicClock;
import org.personalcontainers.core.status.Fact;

/**
 * Caches snapshots to limit the load on Docker. Only the first request of a Traefik provider pass
 * can fail safely: if a request for tasks fails, Traefik drops that service's routes. The first
 * request therefore loads the data for the whole pass. Thread-safe.
 */
final class RoutingSnapshotCache {
  /** Longer than Traefik takes from the first to the last request of a pass. */
  private static final Duration MAX_PASS_DURATION = Duration.ofSeconds(10);

  private final RoutingSource source;
  private final MonotonicClock clock;
  private final UnconfirmedTasks unconfirmedTasks;
  private final ExpiringValue<Fact<RoutingSnapshot>> latest;
  private volatile Optional<Timestamped> lastKnown = Optional.empty();

  private volatile Duration changedAt = Duration.ZERO;
  private volatile boolean isCurrent;

  private record Timestamped(RoutingSnapshot snapshot, Duration takenAt) {}

  RoutingSnapshotCache(RoutingSource source, MonotonicClock clock) {
    this.source = source;
    this.clock = clock;
    this.unconfirmedTasks = new UnconfirmedTasks(clock);
    this.latest = new ExpiringValue<>(this::load, RoutingSnapshotCache::timeToLive, clock);
  }

  /**
   * Traefik asks every second, so every other pass is served from the cache. That is too slow while
   * a task starts, because swarm stops the task that it replaces 2 s later.
   */
  static Duration timeToLive(Fact<RoutingSnapshot> snapshot) {
    return Duration.ofMillis(
        snapshot.ifKnown().filter(RoutingSnapshot::hasStartingTask).isPresent() ? 250 : 1000);
  }

  /** Returns a recent snapshot for the first request of a pass. */
  Fact<RoutingSnapshot> forNewPass() throws InterruptedException {
    return latest.get();
  }

  /**
   * Returns the snapshot for later requests of a pass, even if Docker has become unavailable since.
   */
  Fact<RoutingSnapshot> forCurrentPass() throws InterruptedException {
    Optional<Fact<RoutingSnapshot>> current =
        lastKnown
            .filter(entry -> clock.now().minus(entry.takenAt()).compareTo(MAX_PASS_DURATION) < 0)
            .map(entry -> Fact.known(entry.snapshot()));
    return current.isPresent() ? current.get() : forNewPass();
  }

  /** Returns how long ago a snapshot failed, was incomplete or differed from the one before. */
  Duration unchangedFor() {
    return clock.now().minus(changedAt);
  }

  /** Returns whether the last attempt to load a snapshot succeeded. */
  boolean isCurrent() {
    return isCurrent;
  }

  void markChanged() {
    changedAt = clock.now();
  }

  private Fact<RoutingSnapshot> load() {
    Fact<RoutingSnapshot> result = source.fetch();
    isCurrent = result.ifKnown().isPresent();
    boolean isStable =
        result
            .ifKnown()
            .filter(snapshot -> !snapshot.hasStartingTask() && snapshot.hasNetworksOfTasks())
            .flatMap(
                snapshot -> lastKnown.map(Timestamped::snapshot).filter(snapshot::hasSameRoutes))
            .isPresent();
    if (!isStable) {
      markChanged();
    }

    Fact<RoutingSnapshot> served = unconfirmedTasks.apply(result);
    served
        .ifKnown()
        .ifPresent(snapshot -> lastKnown = Optional.of(new Timestamped(snapshot, clock.now())));
    return served;
  }
}
