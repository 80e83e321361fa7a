package org.personalcontainers.manager.monitoring.health;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.state.CachedObservations;
import org.personalcontainers.manager.control.state.ClusterSnapshot;

/**
 * Remembers the facts that nodes reported, to display them while a node is too busy to report new
 * ones. The planner and the safety checks must never read them. Thread-safe.
 */
final class LastKnownFacts {
  static final Duration MAX_AGE = Duration.ofMinutes(2);

  private final Map<NodeName, Remembered> nodes = new HashMap<>();

  /** A status in which no fact is older than the time. */
  private record Remembered(NodeStatus status, Instant time) {}

  /** Remembers the observations that a follower received from the leader. */
  synchronized void remember(CachedObservations cached, Instant now) {
    for (Observation observation : cached.nodes().values()) {
      if (observation instanceof Observation.Reachable(NodeStatus status, _)
          && status.timedOut().isEmpty()) {
        nodes.put(status.node(), new Remembered(status, now.minus(cached.age())));
      }
    }
  }

  /**
   * Remembers the known facts, and fills in those that have timed out.
   *
   * @param isBusy whether a node without an observation is probably only slow
   */
  synchronized ClusterSnapshot fill(
      ClusterSnapshot snapshot, Predicate<NodeName> isBusy, Instant now) {
    PlanningInput input = snapshot.input();
    nodes.values().removeIf(old -> old.time().plus(MAX_AGE).isBefore(now));
    SortedMap<NodeName, Observation> observations = new TreeMap<>(input.observations());
    SortedMap<NodeName, Duration> slow = new TreeMap<>();
    for (var entry : input.observations().entrySet()) {
      var node = entry.getKey();
      var observation = entry.getValue();
      Remembered old = nodes.get(node);
      switch (observation) {
        case Observation.Reachable(NodeStatus status, var jobs) -> {
          NodeStatus filled =
              old != null && status.timedOut().isPresent()
                  ? merge(status, old.status(), input)
                  : status;
          if (old == null || filled.equals(status)) {
            nodes.put(node, new Remembered(status, now));
          } else {
            observations.put(node, new Observation.Reachable(filled, jobs));
            slow.put(node, Duration.between(old.time(), now));
          }
        }
        case Observation.Unreachable _ when !isBusy.test(node) -> nodes.remove(node);
        case Observation.Unreachable(_, Duration missingFor, _) -> {
          slow.put(node, old == null ? missingFor : Duration.between(old.time(), now));
          if (old != null) {
            NodeStatus filled = merge(NodeStatus.builder(node).build(), old.status(), input);
            observations.put(node, new Observation.Reachable(filled, List.of()));
          }
        }
      }
    }
    return slow.isEmpty() ? snapshot : snapshot.withLastKnown(observations, slow);
  }

  /** An old view of the whole swarm or pool would contradict the current view of another node. */
  private static NodeStatus merge(NodeStatus current, NodeStatus old, PlanningInput input) {
    boolean hasVolumes =
        input.statuses().values().stream().anyMatch(any -> any.volumes().ifKnown().isPresent());
    return current.toBuilder()
        .host(latest(current.host(), old.host()))
        .swarm(latest(current.swarm(), old.swarm()))
        .cluster(
            input.swarm().isPresent()
                ? current.cluster()
                : latest(current.cluster(), old.cluster()))
        .networks(latest(current.networks(), old.networks()))
        .pool(latest(current.pool(), old.pool()))
        .volumes(hasVolumes ? current.volumes() : latest(current.volumes(), old.volumes()))
        .bricks(latest(current.bricks(), old.bricks()))
        .mounts(latest(current.mounts(), old.mounts()))
        .build();
  }

  private static <T> Fact<T> latest(Fact<T> current, Fact<T> old) {
    return current instanceof Fact.Unknown<T> && old instanceof Fact.Known<T> ? old : current;
  }
}
