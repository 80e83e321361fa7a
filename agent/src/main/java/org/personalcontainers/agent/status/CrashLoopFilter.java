package org.personalcontainers.agent.status;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.ServiceStatus.Rollout;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.StackName;

/**
 * Masks the status of services that are in a crash loop, possibly for months. Otherwise every exit
 * and restart would count as a change and trigger an observation of all nodes.
 */
final class CrashLoopFilter {
  /**
   * Below this number of crashes the service may still come up, and a client may be waiting for it.
   */
  private static final int CRASH_THRESHOLD = 100;

  /** A service that has not crashed for this long counts as stable again. */
  private static final Duration STABLE_PERIOD = Duration.ofMinutes(10);

  private final Map<ServiceVersion, CrashHistory> histories = new HashMap<>();

  /** Each update of a service starts a new history. */
  private record ServiceVersion(StackName stack, ServiceName service, long version) {}

  /**
   * The crash history of one service version.
   *
   * @param count how often its status changed without an increase in running tasks
   * @param lastCrash when that last happened, or when the service was first observed
   */
  private record CrashHistory(ServiceStatus last, int count, Duration lastCrash) {
    CrashHistory next(ServiceStatus status, Duration now) {
      return status.equals(last) || status.running() > last.running()
          ? new CrashHistory(status, count, lastCrash)
          : new CrashHistory(status, count + 1, now);
    }
  }

  /** Returns the status with crash-looping services masked. */
  NodeStatus filter(NodeStatus status, Duration now) {
    histories
        .values()
        .removeIf(history -> now.minus(history.lastCrash()).compareTo(STABLE_PERIOD) > 0);
    return status.withCluster(status.cluster().map(cluster -> filter(cluster, now)));
  }

  private SwarmStatus filter(SwarmStatus cluster, Duration now) {
    return new SwarmStatus(
        cluster.id(),
        cluster.asOf(),
        cluster.heartbeat(),
        cluster.version(),
        cluster.nodes(),
        cluster.networks(),
        cluster.stacks().map(stacks -> filter(stacks, now)));
  }

  private SortedMap<StackName, StackStatus> filter(
      SortedMap<StackName, StackStatus> stacks, Duration now) {
    TreeMap<StackName, StackStatus> filtered = new TreeMap<>();
    stacks.forEach((name, stack) -> filtered.put(name, filter(name, stack, now)));
    return filtered;
  }

  private StackStatus filter(StackName stack, StackStatus observed, Duration now) {
    TreeMap<ServiceName, ServiceStatus> filtered = new TreeMap<>();
    observed
        .services()
        .forEach((name, service) -> filtered.put(name, filter(stack, name, service, now)));
    return new StackStatus(filtered);
  }

  private ServiceStatus filter(
      StackName stack, ServiceName name, ServiceStatus observed, Duration now) {
    ServiceVersion key = new ServiceVersion(stack, name, observed.version());
    CrashHistory history =
        histories.merge(
            key, new CrashHistory(observed, 0, now), (previous, _) -> previous.next(observed, now));
    return history.count() < CRASH_THRESHOLD ? observed : masked(observed);
  }

  private static ServiceStatus masked(ServiceStatus status) {
    return status.toBuilder()
        .desired(0)
        .running(0)
        .rollout(Rollout.STEADY)
        .error(Optional.empty())
        .lastExit(Optional.empty())
        .awaitsHealthcheck(false)
        .build();
  }
}
