package org.personalcontainers.manager.cluster.peer;

import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import org.personalcontainers.core.node.AgentJob;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.state.CachedObservations;

/**
 * Caches the last leader's observations and, on the leader, tracks which of them have been
 * broadcast. Thread-safe.
 */
final class ObservationCache {
  /** How often all observations are broadcast, so that a peer that missed an update catches up. */
  private static final Duration FULL_UPDATE_INTERVAL = Duration.ofMinutes(1);

  private final NodeName self;
  private final LongSupplier nanoClock;
  private Optional<Cached> cached = Optional.empty();
  private Optional<Broadcast> lastBroadcast = Optional.empty();

  private record Cached(
      NodeName leader, long term, SortedMap<NodeName, Observation> nodes, long at) {}

  private record Broadcast(ReconcilePass pass, long fullUpdateAt) {}

  ObservationCache(NodeName self, LongSupplier nanoClock) {
    this.self = self;
    this.nanoClock = nanoClock;
  }

  /** Applies an update, unless it comes from a leader of an earlier term. */
  synchronized void apply(NodeName leader, PeerBroadcast.Observations update) {
    if (cached.isPresent() && cached.get().term() > update.term()) {
      return;
    }
    SortedMap<NodeName, Observation> nodes = new TreeMap<>(cachedNodes());
    nodes.putAll(update.changed());
    nodes.keySet().retainAll(update.nodes());
    cached = Optional.of(new Cached(leader, update.term(), nodes, nanoClock.getAsLong()));
  }

  private SortedMap<NodeName, Observation> cachedNodes() {
    return cached.map(Cached::nodes).orElseGet(Collections::emptySortedMap);
  }

  /** Returns the update to broadcast for this pass, or empty if it was already sent. */
  synchronized Optional<PeerBroadcast.Observations> nextUpdate(ReconcilePass pass) {
    if (lastBroadcast.filter(last -> isSame(last.pass(), pass)).isPresent()) {
      return Optional.empty();
    }
    boolean full = lastBroadcast.filter(last -> canSendDelta(last, pass)).isEmpty();
    PeerBroadcast.Observations update =
        full ? fullUpdate(pass) : deltaUpdate(lastBroadcast.orElseThrow().pass(), pass);
    long fullUpdateAt = full ? nanoClock.getAsLong() : lastBroadcast.orElseThrow().fullUpdateAt();
    lastBroadcast = Optional.of(new Broadcast(pass, fullUpdateAt));
    apply(self, update);
    return Optional.of(update);
  }

  private static boolean isSame(ReconcilePass first, ReconcilePass second) {
    return first.term() == second.term() && first.at() == second.at();
  }

  private boolean canSendDelta(Broadcast last, ReconcilePass pass) {
    return last.pass().term() == pass.term()
        && nanoClock.getAsLong() - last.fullUpdateAt() < FULL_UPDATE_INTERVAL.toNanos();
  }

  static PeerBroadcast.Observations fullUpdate(ReconcilePass pass) {
    SortedMap<NodeName, Observation> nodes = pass.input().observations();
    return new PeerBroadcast.Observations(pass.term(), nodes, new TreeSet<>(nodes.keySet()));
  }

  private static PeerBroadcast.Observations deltaUpdate(
      ReconcilePass previousPass, ReconcilePass pass) {
    SortedMap<NodeName, Observation> old = previousPass.input().observations();
    SortedMap<NodeName, Observation> changed = new TreeMap<>();
    pass.input()
        .observations()
        .forEach((node, current) -> {
          Optional<Observation> previous =
              Optional.ofNullable(old.get(node)).map(ObservationCache::withoutDurations);
          if (!previous.equals(Optional.of(withoutDurations(current)))) {
            changed.put(node, current);
          }
        });
    return new PeerBroadcast.Observations(
        pass.term(), changed, new TreeSet<>(pass.input().observations().keySet()));
  }

  /** Clears the durations, so that the passing of time does not count as a change. */
  private static Observation withoutDurations(Observation observation) {
    return switch (observation) {
      case Observation.Reachable(var status, var jobs) ->
          new Observation.Reachable(
              status, jobs.stream().map(ObservationCache::withoutDurations).toList());
      case Observation.Unreachable(String reason, _, var identity) ->
          new Observation.Unreachable(reason, Duration.ZERO, identity);
    };
  }

  private static AgentJob withoutDurations(AgentJob job) {
    return new AgentJob(job.step(), job.fence(), Duration.ZERO);
  }

  synchronized Optional<CachedObservations> cachedObservations() {
    return cached.map(last -> new CachedObservations(last.leader(), last.nodes(), age(last)));
  }

  private Duration age(Cached last) {
    return Duration.ofNanos(nanoClock.getAsLong() - last.at());
  }
}
