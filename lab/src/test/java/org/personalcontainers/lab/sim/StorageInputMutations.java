package org.personalcontainers.lab.sim;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.status.BrickRootContent;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.PeerId;

/** Distorts the planner's input about the pool and the bricks. */
final class StorageInputMutations {
  private StorageInputMutations() {}

  /** Reports every known peer as healthy and connected. */
  static PlanningInput peersAllHealthy(PlanningInput input) {
    return InputMutations.mapStatuses(
        input, s -> s.withPool(s.pool().map(StorageInputMutations::allHealthy)));
  }

  /** Reports every member as connected to every other member. */
  static PlanningInput fullyConnected(PlanningInput input) {
    return InputMutations.mapStatuses(
        input, s -> s.withPool(s.pool().map(pool -> all(input, pool))));
  }

  private static GlusterPool all(PlanningInput input, GlusterPool pool) {
    TreeMap<PeerId, GlusterPeer> peers = new TreeMap<>();
    input
        .ledger()
        .peers()
        .forEach((node, id) ->
            peers.put(
                id,
                new GlusterPeer(
                    id,
                    node.value(),
                    GlusterPeer.Connection.CONNECTED,
                    GlusterPeer.State.IN_CLUSTER)));
    peers.remove(pool.self());
    return new GlusterPool(pool.self(), peers);
  }

  /** Reports rejected peers as members. */
  static PlanningInput rejectedIsMember(PlanningInput input) {
    return InputMutations.mapStatuses(
        input, s -> s.withPool(s.pool().map(StorageInputMutations::allInCluster)));
  }

  private static GlusterPool allInCluster(GlusterPool pool) {
    TreeMap<PeerId, GlusterPeer> peers = new TreeMap<>();
    pool.peers()
        .forEach((id, peer) ->
            peers.put(
                id,
                new GlusterPeer(
                    id, peer.hostname(), peer.connection(), GlusterPeer.State.IN_CLUSTER)));
    return new GlusterPool(pool.self(), peers);
  }

  private static GlusterPool allHealthy(GlusterPool pool) {
    TreeMap<PeerId, GlusterPeer> peers = new TreeMap<>();
    pool.peers()
        .forEach((id, peer) ->
            peers.put(
                id,
                new GlusterPeer(
                    id,
                    peer.hostname(),
                    GlusterPeer.Connection.CONNECTED,
                    GlusterPeer.State.IN_CLUSTER)));
    return new GlusterPool(pool.self(), peers);
  }

  /** Hides non-empty brick directories and their markers. */
  static PlanningInput usedHidden(PlanningInput input) {
    return withRoots(input, StorageInputMutations::withoutUsed);
  }

  private static BrickRootContent withoutUsed(BrickRootContent root) {
    TreeMap<Integer, BrickId> markers = new TreeMap<>(root.markers());
    TreeMap<Integer, BrickContent> bricks = new TreeMap<>(root.bricks());
    bricks.values().removeIf(content -> !(content instanceof BrickContent.Empty));
    markers
        .keySet()
        .removeIf(number -> root.bricks().containsKey(number) && !bricks.containsKey(number));
    return new BrickRootContent(markers, bricks);
  }

  /** Reports every disk as mounted. */
  static PlanningInput disksMounted(PlanningInput input) {
    return InputMutations.mapStatuses(
        input,
        s ->
            s.withHost(
                s.host()
                    .map(host -> host.toBuilder().unmounted(Fact.known(new TreeSet<>())).build())));
  }

  /** Reports every brick directory as empty. */
  static PlanningInput bricksEmpty(PlanningInput input) {
    return withRoots(input, StorageInputMutations::emptied);
  }

  private static PlanningInput withRoots(
      PlanningInput input, UnaryOperator<BrickRootContent> distortion) {
    return InputMutations.mapStatuses(
        input, s -> s.withBricks(s.bricks().map(roots -> all(roots, distortion))));
  }

  private static SortedMap<VolumeName, BrickRootContent> all(
      SortedMap<VolumeName, BrickRootContent> roots, UnaryOperator<BrickRootContent> distortion) {
    TreeMap<VolumeName, BrickRootContent> distorted = new TreeMap<>();
    roots.forEach((volume, root) -> distorted.put(volume, distortion.apply(root)));
    return distorted;
  }

  private static BrickRootContent emptied(BrickRootContent root) {
    TreeMap<Integer, BrickContent> bricks = new TreeMap<>();
    root.bricks().keySet().forEach(number -> bricks.put(number, new BrickContent.Empty()));
    return new BrickRootContent(root.markers(), bricks);
  }
}
