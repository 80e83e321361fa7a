package org.personalcontainers.gluster.plan;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.PeerId;

/**
 * The desired members of the Gluster pool, together with the pool state that each of them reports.
 */
final class PoolView {
  /** Gluster detects an unreachable peer only after 20 to 25 s. A command issued earlier hangs. */
  static final Duration PEER_TIMEOUT = Duration.ofSeconds(30);

  private final PlanningInput input;
  private final SortedSet<NodeName> members;
  private final SortedMap<NodeName, GlusterPool> views = new TreeMap<>();
  private final Optional<NodeName> coordinator;

  PoolView(PlanningInput input) {
    this.input = input;
    this.members = members(input);
    for (NodeName member : members) {
      input.known(member, NodeStatus::pool).ifPresent(pool -> views.put(member, pool));
    }
    this.coordinator = findCoordinator();
  }

  private static SortedSet<NodeName> members(PlanningInput input) {
    SortedSet<NodeName> members = new TreeSet<>();
    for (VolumeSpec volume : input.spec().storage().volumes().values()) {
      members.addAll(BrickNodeSelector.of(input, volume));
    }
    input.ledger().volumes().values().forEach(volumeRecord -> addBrickNodes(volumeRecord, members));
    members.addAll(
        input.ledger().peers().keySet().stream()
            .filter(node -> !hasLeft(input, node) && isListed(input, members, node))
            .toList());
    return members;
  }

  /** Returns true if the node has no brick, and was removed or is being replaced. */
  boolean hasLeft(NodeName node) {
    return hasLeft(input, node) && !members.contains(node);
  }

  private static boolean hasLeft(PlanningInput input, NodeName node) {
    return !input.ledger().hasBrickOn(node)
        && (input.isRemoved(node) || !BrickLayout.successor(input, node).equals(node));
  }

  /** Returns true if a member has the node's recorded UUID in its peer list. */
  boolean isListed(NodeName node) {
    return isListed(input, members, node);
  }

  private static boolean isListed(PlanningInput input, Set<NodeName> reporters, NodeName node) {
    PeerId id = input.ledger().peers().get(node);
    return id != null
        && reporters.stream()
            .flatMap(member -> input.known(member, NodeStatus::pool).stream())
            .anyMatch(pool -> pool.peers().containsKey(id));
  }

  /**
   * Returns true if nothing refers to the node's recorded UUID, so it can join with another one.
   */
  boolean isForgotten(NodeName node) {
    return !input.ledger().hasBrickOn(node)
        && views.keySet().containsAll(members)
        && !isListed(node)
        && input.ledger().volumes().values().stream()
            .anyMatch(VolumeRecord.Created.class::isInstance);
  }

  private static void addBrickNodes(VolumeRecord volumeRecord, SortedSet<NodeName> members) {
    switch (volumeRecord) {
      case VolumeRecord.Pending pending ->
          pending.bricks().forEach(brick -> members.add(brick.node()));
      case VolumeRecord.Created created ->
          Stream.concat(created.bricks().stream(), created.brickChanges().adding().stream())
              .forEach(brick -> members.add(brick.node()));
      case VolumeRecord.Local local -> {}
    }
  }

  SortedSet<NodeName> members() {
    return members;
  }

  Optional<GlusterPool> view(NodeName member) {
    return Optional.ofNullable(views.get(member));
  }

  /**
   * Returns the member that runs pool-wide commands. It belongs to the largest connected part of
   * the pool.
   */
  Optional<NodeName> coordinator() {
    return coordinator;
  }

  private Optional<NodeName> findCoordinator() {
    return views.entrySet().stream()
        .filter(entry -> hasRecordedId(entry.getKey(), entry.getValue()))
        .max(
            Comparator.<Map.Entry<NodeName, GlusterPool>>comparingLong(e -> connected(e.getValue()))
                .thenComparing(e -> hasVolumes(e.getKey()))
                .thenComparingInt(e -> e.getValue().peers().size())
                .thenComparing(Map.Entry.comparingByKey(Comparator.reverseOrder())))
        .map(Map.Entry::getKey);
  }

  private boolean hasVolumes(NodeName member) {
    return input
        .known(member, NodeStatus::volumes)
        .filter(volumes -> !volumes.isEmpty())
        .isPresent();
  }

  /**
   * Returns true if the daemon has the UUID recorded in the ledger, which means that its disk was
   * not wiped.
   */
  boolean hasRecordedId(NodeName member, GlusterPool pool) {
    return pool.self().equals(input.ledger().peers().get(member));
  }

  /** Returns a pool member whose handshake with the reporting node is stuck. */
  Optional<Map.Entry<NodeName, PeerId>> stuckHandshake(GlusterPool observed) {
    return input.ledger().peers().entrySet().stream()
        .filter(entry -> members.contains(entry.getKey()))
        .filter(entry -> isStuck(observed.peers().get(entry.getValue())))
        .findFirst();
  }

  private static boolean isStuck(@Nullable GlusterPeer peer) {
    return peer != null && peer.state() == GlusterPeer.State.HANDSHAKE_INTERRUPTED;
  }

  /** Returns the number of healthy peers that the member reports. */
  long connected(NodeName member) {
    return view(member).map(PoolView::connected).orElse(0L);
  }

  private static long connected(GlusterPool pool) {
    return pool.peers().values().stream().filter(PoolView::isHealthy).count();
  }

  static boolean isHealthy(GlusterPeer peer) {
    return peer.connection() == GlusterPeer.Connection.CONNECTED
        && peer.state() == GlusterPeer.State.IN_CLUSTER;
  }

  /**
   * Returns the members that the operator has not removed. Gluster can create a volume while a peer
   * is down, as long as no brick is placed on it.
   */
  private Stream<NodeName> remaining() {
    return members.stream().filter(member -> !input.isRemoved(member));
  }

  /** Returns true if every remaining member reports all other remaining members as connected. */
  boolean isFullyConnected() {
    return remaining()
        .allMatch(
            member -> view(member).filter(pool -> isConnectedToAll(member, pool)).isPresent());
  }

  private boolean isConnectedToAll(NodeName member, GlusterPool pool) {
    return hasRecordedId(member, pool)
        && remaining().allMatch(other -> other.equals(member) || hasHealthyPeer(pool, other));
  }

  /** Returns true if the member reports the other node as a connected peer. */
  boolean isConnected(NodeName member, NodeName other) {
    return view(member).filter(pool -> hasHealthyPeer(pool, other)).isPresent();
  }

  private boolean hasHealthyPeer(GlusterPool pool, NodeName other) {
    PeerId id = input.ledger().peers().get(other);
    GlusterPeer peer = id == null ? null : pool.peers().get(id);
    return peer != null && isHealthy(peer);
  }

  /** Returns what must happen before a pool-wide command can run; empty if it can run now. */
  Optional<String> commandBlocker() {
    if (coordinator.isEmpty()) {
      return Optional.of("a member of the Gluster pool to respond");
    }
    return recentlyLostMember().or(this::unresponsiveDaemon).or(this::missingQuorum);
  }

  Optional<String> recentlyLostMember() {
    return input.ledger().peers().keySet().stream()
        .filter(node -> members.contains(node) || isListed(node))
        .filter(this::justBecameUnreachable)
        .findFirst()
        .map(node -> "Gluster to detect that " + node + " has become unreachable");
  }

  /**
   * Finds a member whose agent responds but whose glusterd does not, while the pool still lists it
   * as connected. A command would hang.
   */
  private Optional<String> unresponsiveDaemon() {
    return members.stream()
        .filter(node -> input.status(node).isPresent() && !views.containsKey(node))
        .filter(this::isConnectedToCoordinator)
        .findFirst()
        .map(node -> "glusterd on " + node + " to respond");
  }

  private boolean isConnectedToCoordinator(NodeName node) {
    PeerId id = input.ledger().peers().get(node);
    return id != null
        && coordinator
            .flatMap(this::view)
            .map(pool -> pool.peers().get(id))
            .filter(PoolView::isHealthy)
            .isPresent();
  }

  private boolean justBecameUnreachable(NodeName node) {
    return input.observations().get(node)
            instanceof Observation.Unreachable(var reason, Duration steadyFor, _)
        && steadyFor.compareTo(PEER_TIMEOUT) < 0;
  }

  private Optional<String> missingQuorum() {
    return missingQuorum(coordinator.orElseThrow());
  }

  /**
   * Returns why the member must not run commands. A member that sees only a minority can be
   * partitioned.
   */
  Optional<String> missingQuorum(NodeName member) {
    Optional<GlusterPool> pool = view(member);
    if (pool.isEmpty()) {
      return Optional.of("glusterd on " + member + " to respond");
    }
    long up = 1 + connected(pool.get());
    var ledger = input.ledger();
    long size =
        1 + pool.get().peers().keySet().stream().filter(id -> !ledger.isLostPeer(id)).count();
    return up > size / 2
        ? Optional.empty()
        : Optional.of(
            "a majority of the Gluster nodes to be connected: %s is connected to only %s of %s members, including itself"
                .formatted(member, up, size));
  }

  /**
   * Returns true if the coordinator is connected to at most half of all known peers and brick
   * hosts. Probing the others would then create a pool without their volumes.
   */
  boolean hasLostPeerList() {
    GlusterPool known = coordinator.flatMap(this::view).orElseThrow();
    Set<PeerId> all = new HashSet<>(known.peers().keySet());
    all.add(known.self());
    input.ledger().volumes().values().stream()
        .filter(VolumeRecord.Created.class::isInstance)
        .flatMap(volumeRecord -> ((VolumeRecord.Created) volumeRecord).bricks().stream())
        .flatMap(brick -> Optional.ofNullable(input.ledger().peers().get(brick.node())).stream())
        .forEach(all::add);
    all.removeIf(input.ledger()::isLostPeer);
    return 2 * (1 + connected(known)) <= all.size();
  }

  /** Returns the volume as the coordinator reports it. */
  Optional<GlusterVolume> volume(VolumeName name) {
    return coordinator.flatMap(member -> volume(member, name));
  }

  Optional<GlusterVolume> volume(NodeName member, VolumeName name) {
    return input.known(member, NodeStatus::volumes).map(volumes -> volumes.get(name));
  }

  /** Returns true if every member confirms that the volume does not exist. */
  boolean isAbsentEverywhere(VolumeName name) {
    return allReportedVolumes()
        && members.stream().noneMatch(member -> volume(member, name).isPresent());
  }

  /**
   * Returns true if every member reports the volume as created but never started. Gluster cannot
   * delete a volume while any peer is down, including a removed one.
   */
  boolean isUnusedEverywhere(GlusterVolume volume) {
    return members.stream()
        .map(member -> volume(member, volume.name()))
        .allMatch(observed ->
            observed
                .filter(memberVolume -> memberVolume.id().equals(volume.id()))
                .filter(memberVolume -> memberVolume.state() == GlusterVolume.State.CREATED)
                .isPresent());
  }

  /** Returns true if every remaining member has reported its volumes. */
  boolean allReportedVolumes() {
    return remaining()
        .allMatch(node ->
            input.status(node).map(NodeStatus::volumes).flatMap(f -> f.ifKnown()).isPresent());
  }
}
