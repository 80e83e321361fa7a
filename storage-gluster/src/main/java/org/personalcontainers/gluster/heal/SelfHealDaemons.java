package org.personalcontainers.gluster.heal;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.gluster.command.BrickProcesses;

/**
 * Distinguishes a self-heal daemon that has exited from one that is starting. Gluster reports both
 * as offline, but the second is up within seconds and the first never restarts by itself.
 */
public final class SelfHealDaemons {
  private static final long MAX_BACKOFF = Duration.ofHours(1).toNanos();

  private final long startTimeout;
  private final LongSupplier nanos;

  /**
   * The time by which each daemon must be running. A daemon that was seen running must stay up from
   * then on.
   */
  private final Map<VolumeName, Map<PeerId, Long>> deadlines = new HashMap<>();

  private final Map<VolumeName, Start> starts = new HashMap<>();

  /**
   * The last start of a volume's daemons.
   *
   * @param backoff the delay before the next start; it grows while a daemon keeps exiting
   */
  private record Start(long at, long backoff) {}

  public SelfHealDaemons(Duration startTimeout, LongSupplier nanos) {
    this.startTimeout = startTimeout.toNanos();
    this.nanos = nanos;
  }

  /** Returns the members on which the volume's self-heal daemon has exited. */
  public synchronized SortedSet<PeerId> findStopped(
      VolumeName volume, Map<PeerId, BrickProcesses.ProcessStatus> daemons) {
    Map<PeerId, Long> times = deadlines.computeIfAbsent(volume, _ -> new HashMap<>());
    times.keySet().retainAll(daemons.keySet());
    long now = nanos.getAsLong();
    TreeSet<PeerId> stopped = new TreeSet<>();
    daemons.forEach((member, daemon) -> {
      if (isOverdue(times, member, daemon.state(), now) && !isTooSoon(volume, now)) {
        stopped.add(member);
      }
    });
    return stopped;
  }

  private boolean isOverdue(Map<PeerId, Long> times, PeerId member, Brick.State state, long now) {
    if (state == Brick.State.ONLINE) {
      times.put(member, now);
      return false;
    }
    return now - times.computeIfAbsent(member, _ -> now + startTimeout) >= 0;
  }

  private boolean isTooSoon(VolumeName volume, long now) {
    Start last = starts.get(volume);
    return last != null && now - last.at() < last.backoff();
  }

  /** Records that the volume's daemons were started asynchronously. */
  public synchronized void recordStart(VolumeName volume) {
    deadlines.remove(volume);
    long now = nanos.getAsLong();
    if (isTooSoon(volume, now)) {
      // This start is for a brick, not a retry of the daemon, so the backoff must not grow.
      return;
    }
    starts.merge(
        volume,
        new Start(now, startTimeout),
        (last, first) ->
            now - last.at() < 2 * last.backoff()
                ? new Start(now, Math.min(2 * last.backoff(), MAX_BACKOFF))
                : first);
  }

  /** Call when glusterd restarts, because it starts all self-heal daemons. */
  public synchronized void reset() {
    deadlines.clear();
  }
}
