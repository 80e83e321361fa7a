package org.personalcontainers.gluster.host;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.spec.VolumeName;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.PeerId;

/**
 * Starts only this node's brick of a volume, by restarting glusterd. A restarted glusterd sets no
 * xattrs. After it connects to a peer, it starts the local bricks that have their volume-id xattr.
 */
final class LocalBrickStarter {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final long INITIAL_BACKOFF = Duration.ofMinutes(1).toNanos();
  private static final long MAX_BACKOFF = Duration.ofMinutes(10).toNanos();

  private final VolumeInspector inspector;
  private final GlusterdRestarter restarter;
  private final Duration timeout;
  private final LongSupplier nanos;
  private final Map<VolumeName, Failure> failures = new ConcurrentHashMap<>();

  /**
   * The last failed start. It is cleared when a later start brings the brick online.
   *
   * @param backoff the delay before the next start, which prevents a restart loop
   */
  private record Failure(long at, long backoff) {}

  /**
   * Creates a starter.
   *
   * @param timeout how long to wait for the brick
   */
  LocalBrickStarter(
      VolumeInspector inspector,
      GlusterdRestarter restarter,
      Duration timeout,
      LongSupplier nanos) {
    this.inspector = inspector;
    this.restarter = restarter;
    this.timeout = timeout;
    this.nanos = nanos;
  }

  /** Queries the pool first, because it may have changed since the last observation. */
  DaemonResult start(VolumeName volume) {
    return switch (inspector.pool()) {
      case Fact.Known<GlusterPool> settling when inspector.isSettling() ->
          new DaemonResult.Busy(
              "glusterd has just connected to the pool and may be about to start its bricks");
      case Fact.Known<GlusterPool> known when isTooSoon(volume) ->
          new DaemonResult.Busy(
              "a recent restart of glusterd did not start the brick; see the logs in"
                  + " /var/log/glusterfs/bricks");
      case Fact.Known<GlusterPool> settled ->
          restarter.restartAfter(List.of(), DaemonResult.Done::new);
      case Fact.Unknown<GlusterPool>(String reason) -> new DaemonResult.Indeterminate(reason);
    };
  }

  private boolean isTooSoon(VolumeName volume) {
    Failure last = failures.get(volume);
    return last != null && nanos.getAsLong() - last.at() < last.backoff();
  }

  DaemonResult awaitOnline(VolumeName volume) {
    long deadline = nanos.getAsLong() + timeout.toNanos();
    while (!isOnline(volume)) {
      if (nanos.getAsLong() - deadline >= 0) {
        recordFailure(volume);
        return new DaemonResult.Indeterminate(
            "the local brick of volume " + volume + " is not online yet");
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
    failures.remove(volume);
    return new DaemonResult.Done();
  }

  private void recordFailure(VolumeName volume) {
    long now = nanos.getAsLong();
    failures.merge(
        volume,
        new Failure(now, INITIAL_BACKOFF),
        (last, _) -> new Failure(now, Math.min(2 * last.backoff(), MAX_BACKOFF)));
  }

  private boolean isOnline(VolumeName volume) {
    Optional<PeerId> self = inspector.pool().ifKnown().map(GlusterPool::self);
    return inspector.volumes().ifKnown().map(volumes -> volumes.get(volume)).stream()
        .flatMap(observed -> observed.bricks().stream())
        .filter(Brick::isOnline)
        .anyMatch(brick -> self.equals(Optional.of(brick.host())));
  }
}
