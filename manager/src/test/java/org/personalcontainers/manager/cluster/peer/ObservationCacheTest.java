package org.personalcontainers.manager.cluster.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.preview.FreshNodes;
import org.personalcontainers.manager.control.preview.ValidatingPlanner;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;

class ObservationCacheTest {
  private static final NodeName PI1 = new NodeName("pi1");
  private static final NodeName PI2 = new NodeName("pi2");
  private static final NodeName PI3 = new NodeName("pi3");

  private long now;
  private long passCount;
  private final ObservationCache leader = new ObservationCache(PI1, () -> now);
  private final ObservationCache follower = new ObservationCache(PI2, () -> now);

  private ReconcilePass pass(long term, Observation third) {
    PlanningInput fresh = FreshNodes.input(3);
    TreeMap<NodeName, Observation> observations = new TreeMap<>(fresh.observations());
    observations.put(PI3, third);
    PlanningInput input = new PlanningInput(fresh.spec(), observations, fresh.ledger());
    ClusterState state = ClusterState.initial(input.spec(), input.ledger());
    return new ReconcilePass(
        term, state, input, ValidatingPlanner.planAndValidate(input), ++passCount);
  }

  private static Observation unreachable(int seconds) {
    return new Observation.Unreachable(
        "timed out waiting for a response", Duration.ofSeconds(seconds));
  }

  private PeerBroadcast.Observations broadcast(ReconcilePass pass) {
    PeerBroadcast.Observations update = leader.nextUpdate(pass).orElseThrow();
    PeerBroadcast decoded = PeerBroadcast.CODEC.read(PeerBroadcast.CODEC.write(update));
    follower.apply(PI1, (PeerBroadcast.Observations) decoded);
    return update;
  }

  private Observation cached(NodeName node) {
    return Optional.ofNullable(follower.cachedObservations().orElseThrow().nodes().get(node))
        .orElseThrow();
  }

  @Test
  void broadcastsOnlyChangesAndOnlyOnce() {
    ReconcilePass first = pass(3, FreshNodes.observation(PI3));
    assertEquals(3, broadcast(first).changed().size());
    assertEquals(Optional.empty(), leader.nextUpdate(first));
    assertEquals(Set.of(PI3), broadcast(pass(3, unreachable(5))).changed().keySet());
    assertEquals(
        Set.of(),
        broadcast(pass(3, unreachable(9))).changed().keySet(),
        "elapsed time is not a change");
    assertEquals(unreachable(5), cached(PI3));
    assertEquals(FreshNodes.observation(PI1), cached(PI1));
  }

  @Test
  void broadcastsFullUpdatePeriodically() {
    broadcast(pass(3, FreshNodes.observation(PI3)));
    now += Duration.ofSeconds(61).toNanos();
    assertEquals(3, broadcast(pass(3, FreshNodes.observation(PI3))).changed().size());
    assertEquals(
        3,
        broadcast(pass(4, FreshNodes.observation(PI3))).changed().size(),
        "a new term sends a full update");
  }

  @Test
  void ignoresLeaderOfEarlierTerm() {
    broadcast(pass(5, unreachable(1)));
    follower.apply(PI3, ObservationCache.fullUpdate(pass(4, FreshNodes.observation(PI3))));
    assertEquals(PI1, follower.cachedObservations().orElseThrow().source());
    assertEquals(unreachable(1), cached(PI3));
  }

  @Test
  void reportsAgeOfCachedObservations() {
    broadcast(pass(3, unreachable(1)));
    now += Duration.ofSeconds(16).toNanos();
    assertEquals(Duration.ofSeconds(16), follower.cachedObservations().orElseThrow().age());
  }
}
