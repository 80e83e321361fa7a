package org.personalcontainers.gluster.plan;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.NodeRemoval;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.FirewallMode;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.GlusterdStep;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.PoolStep;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.PeerId;

/**
 * Joins the nodes that host bricks into one trusted storage pool. An instance is used for one pass.
 */
final class PeeringPlanner {
  static final PlanSubject SUBJECT = PlanSubject.Kind.GLUSTER_POOL.unnamed();

  private final PlanningInput input;
  private final PoolView pool;
  private final PlanBuilder builder;
  private final RejectedPeer rejectedPeer;
  private final Set<NodeName> rejected = new HashSet<>();

  PeeringPlanner(PlanningInput input, PoolView pool, PlanBuilder builder) {
    this.input = input;
    this.pool = pool;
    this.builder = builder;
    this.rejectedPeer = new RejectedPeer(input, pool, builder);
  }

  void plan() {
    pool.members().forEach(this::planMember);
    reportRejections();
  }

  private void reportRejections() {
    List<NodeName> members = List.copyOf(pool.members());
    for (int first = 0; first < members.size(); first++) {
      for (NodeName second : members.subList(first + 1, members.size())) {
        reportRejection(members.get(first), second);
      }
    }
  }

  private void planMember(NodeName node) {
    Optional<NodeStatus> status = input.status(node);
    if (input.ledger().lostNodes().contains(node)) {
      return;
    }
    if (input.isRemoved(node)) {
      if (BrickLayout.successor(input, node).equals(node)) {
        builder.addWaiting(SUBJECT, node, removed(node));
      }
      return;
    }
    if (status.isEmpty()) {
      builder.addWaiting(
          SUBJECT,
          node,
          new Reason.Unreachable("cannot check whether the node is in the Gluster pool"));
      return;
    }
    switch (status.get().pool()) {
      case Fact.Unknown<GlusterPool>(String reason) ->
          builder.addWaiting(SUBJECT, node, new Reason.Unknown(reason));
      case Fact.Known<GlusterPool>(GlusterPool observed) -> planMember(node, observed);
    }
  }

  private static Reason removed(NodeName node) {
    return new Reason.NeedsOperator(
        node + " was removed, but a volume still has a brick on it",
        "join another machine with the host name %s, or run: %s"
            .formatted(node, NodeRemoval.replaceCommand(node)));
  }

  private void planMember(NodeName node, GlusterPool observed) {
    PeerId recordedId = input.ledger().peers().get(node);
    if (recordedId == null && input.ledger().peers().containsValue(observed.self())) {
      builder.addWaiting(SUBJECT, node, clonedIdentity(node, observed.self()));
    } else if (recordedId == null) {
      builder.add(SUBJECT, new WriteLedger(new LedgerEntry.PeerCreated(node, observed.self())));
    } else {
      planMember(node, observed, recordedId);
    }
  }

  private void planMember(NodeName node, GlusterPool observed, PeerId recordedId) {
    Optional<PeerId> actualId =
        new PeerIdResolver(input, pool).findActualId(node, observed, recordedId);
    if (actualId.isPresent()) {
      builder.add(
          SUBJECT, new WriteLedger(new LedgerEntry.PeerReplaced(node, recordedId, actualId.get())));
    } else if (!recordedId.equals(observed.self()) && pool.isForgotten(node)) {
      builder.add(SUBJECT, new WriteLedger(new LedgerEntry.PeerDetached(node, recordedId)));
    } else if (!recordedId.equals(observed.self())) {
      restore(node, observed, recordedId);
    } else if (pool.stuckHandshake(observed).isPresent()) {
      var stuckPeer = pool.stuckHandshake(observed).get();
      builder.add(
          SUBJECT,
          new GlusterdStep.CompleteHandshake(node, stuckPeer.getKey(), stuckPeer.getValue()));
    } else if (pool.coordinator().isPresent() && !pool.coordinator().get().equals(node)) {
      planJoin(node, observed, recordedId, pool.coordinator().get());
    }
  }

  /** A daemon's UUID can be changed only while it has no peers and no volumes. */
  private void restore(NodeName node, GlusterPool observed, PeerId recordedId) {
    Optional<Boolean> empty = hasNoVolumes(node);
    if (!observed.peers().isEmpty() || empty.equals(Optional.of(false))) {
      rejectedPeer.planReset(SUBJECT, node, wrongIdentity(node, observed.self(), recordedId));
    } else if (empty.isEmpty()) {
      builder.addWaiting(
          SUBJECT, node, new Reason.Unknown("glusterd has not reported its volumes"));
    } else {
      builder.add(SUBJECT, new GlusterdStep.RestorePeer(node, observed.self(), recordedId));
    }
  }

  private static Reason wrongIdentity(NodeName node, PeerId actualId, PeerId recordedId) {
    return new Reason.NeedsOperator(
        "%s should have peer UUID %s, but is in a Gluster pool as peer %s"
            .formatted(node, recordedId, actualId),
        "if that Gluster pool is no longer needed, run on another node of that pool: gluster peer"
            + " detach "
            + node);
  }

  private static Reason clonedIdentity(NodeName node, PeerId id) {
    return new Reason.NeedsOperator(
        "glusterd on %s has the UUID of another node (%s), probably because its disk was cloned"
            .formatted(node, id),
        "on "
            + node
            + ", stop glusterd, delete /var/lib/glusterd/glusterd.info and start glusterd again");
  }

  private void planJoin(
      NodeName node, GlusterPool observed, PeerId recordedId, NodeName coordinator) {
    PeerId coordinatorId = input.ledger().peers().get(coordinator);
    GlusterPeer coordinatorPeer =
        coordinatorId == null ? null : observed.peers().get(coordinatorId);
    if (coordinatorPeer != null) {
      reportBroken(node, coordinatorPeer);
    } else if (isIndirectlyConnected(node, coordinator)) {
      builder.waitFor(
          SUBJECT,
          node,
          "the node to receive the details of Gluster peer "
              + coordinator
              + " from the other Gluster nodes");
    } else if (!observed.peers().isEmpty()) {
      rejectedPeer.planReset(SUBJECT, node, otherPool(node));
    } else {
      probe(node, recordedId, coordinator);
    }
  }

  /**
   * Members are observed at different times, so a new peer can appear in other views before the
   * coordinator's. A node that is connected to one of the coordinator's peers learns of the
   * coordinator by itself.
   */
  private boolean isIndirectlyConnected(NodeName node, NodeName coordinator) {
    return pool.members().stream()
        .filter(member -> pool.isConnected(coordinator, member))
        .anyMatch(member -> pool.isConnected(member, node) && pool.isConnected(node, member));
  }

  private void reportBroken(NodeName node, GlusterPeer coordinatorPeer) {
    switch (coordinatorPeer.state()) {
      case IN_CLUSTER -> {
        if (coordinatorPeer.connection() == GlusterPeer.Connection.DISCONNECTED) {
          builder.waitFor(
              SUBJECT, node, "the node to connect to peer " + coordinatorPeer.hostname());
        }
      }
      case JOINING, HANDSHAKE_INTERRUPTED ->
          builder.waitFor(SUBJECT, node, "the peer handshake to complete");
      case LEAVING -> builder.waitFor(SUBJECT, node, "the peer detach to complete");
      case REJECTED -> {} // reported by reportRejections
    }
  }

  /** Any two members can reject each other, and Gluster never recovers from that by itself. */
  private void reportRejection(NodeName one, NodeName other) {
    if (!rejects(one, other) && !rejects(other, one)) {
      return;
    }
    boolean firstIsHealthy = isMoreTrusted(one, other);
    NodeName outlier = firstIsHealthy ? other : one;
    NodeName healthy = firstIsHealthy ? one : other;
    if (rejected.add(outlier)) {
      rejectedPeer.planReset(SUBJECT, outlier, rejected(outlier, healthy));
    }
  }

  private boolean rejects(NodeName one, NodeName other) {
    PeerId id = input.ledger().peers().get(other);
    return id != null
        && pool.view(one)
            .map(observed -> observed.peers().get(id))
            .filter(peer -> peer.state() == GlusterPeer.State.REJECTED)
            .isPresent();
  }

  /**
   * The coordinator is always trusted; otherwise the member with more connected peers, or the first
   * one.
   */
  private boolean isMoreTrusted(NodeName one, NodeName other) {
    return pool.coordinator().filter(one::equals).isPresent()
        || (!pool.coordinator().filter(other::equals).isPresent()
            && pool.connected(one) >= pool.connected(other));
  }

  private static Reason rejected(NodeName outlier, NodeName healthy) {
    return new Reason.NeedsOperator(
        "%s and %s are in state Peer Rejected: their volume definitions or peer lists differ"
            .formatted(outlier, healthy),
        "on "
            + outlier
            + ", stop glusterd, delete everything in /var/lib/glusterd except glusterd.info, hooks"
            + " and groups, start glusterd, and restart it after it has rejoined the pool; brick"
            + " data is not affected");
  }

  private static Reason otherPool(NodeName node) {
    return new Reason.NeedsOperator(
        node + " belongs to another Gluster pool",
        "if that Gluster pool is no longer needed, run on another node of that pool: gluster peer"
            + " detach "
            + node);
  }

  /**
   * Host names must resolve first: a probe of an unresolvable name hangs and leaves an incomplete
   * peer.
   */
  private void probe(NodeName node, PeerId recordedId, NodeName coordinator) {
    Optional<Reason> blocker = new ProbePrerequisites(input, pool).findBlocker(coordinator, node);
    if (blocker.isPresent()) {
      builder.addWaiting(SUBJECT, node, blocker.get());
    } else if (isRejoin(recordedId, coordinator)) {
      planRejoin(node, coordinator);
    } else if (pool.commandBlocker().isPresent()) {
      builder.waitFor(SUBJECT, node, pool.commandBlocker().get());
    } else if (pool.hasLostPeerList()) {
      builder.addWaiting(SUBJECT, node, poolStateLost(coordinator));
    } else {
      builder.add(SUBJECT, new PoolStep.ProbePeer(coordinator, node, recordedId));
    }
  }

  private static Reason poolStateLost(NodeName coordinator) {
    return new Reason.NeedsOperator(
        "no reachable glusterd has the pool's peer list and volume definitions",
        "bring a node that has them back online, or restore /var/lib/glusterd on "
            + coordinator
            + " from a backup and restart glusterd");
  }

  /**
   * A node whose UUID was restored or whose probe was interrupted must probe the pool itself. The
   * pool already lists it, so a probe from the pool would do nothing.
   */
  private boolean isRejoin(PeerId recordedId, NodeName coordinator) {
    return pool.view(coordinator).orElseThrow().peers().containsKey(recordedId);
  }

  /**
   * A node without peers and volumes only adopts the pool's state, so it can rejoin even a
   * minority.
   */
  private void planRejoin(NodeName node, NodeName coordinator) {
    boolean empty = hasNoVolumes(node).orElse(false);
    Optional<String> blocker = empty ? pool.recentlyLostMember() : pool.commandBlocker();
    if (blocker.isPresent()) {
      builder.waitFor(SUBJECT, node, blocker.get());
    } else {
      PeerId coordinatorPeer = pool.view(coordinator).orElseThrow().self();
      builder.add(SUBJECT, new PoolStep.ProbePeer(node, coordinator, coordinatorPeer));
    }
  }

  /** Returns empty if the node's volumes are unknown. */
  private Optional<Boolean> hasNoVolumes(NodeName node) {
    return input.known(node, NodeStatus::volumes).map(volumes -> volumes.isEmpty());
  }

  /**
   * Finds the peer UUID under which the pool knows a node. If a node's disk is wiped during a
   * probe, the pool adds the node under its new UUID. Restoring the recorded UUID would then
   * separate it from the pool again.
   */
  private record PeerIdResolver(PlanningInput input, PoolView pool) {
    /**
     * Returns the UUID that the other members have for the node, if none of them knows the recorded
     * UUID and the node has no bricks. Empty unless all members have reported.
     */
    Optional<PeerId> findActualId(NodeName node, GlusterPool nodeView, PeerId recorded) {
      boolean allReported =
          pool.members().stream().allMatch(member -> pool.view(member).isPresent());
      if (!allReported || isKnown(recorded) || hostsBricks(node)) {
        return Optional.empty();
      }
      return pool.members().stream()
          .filter(member -> !member.equals(node))
          .flatMap(member -> pool.view(member).orElseThrow().peers().values().stream())
          .filter(peer -> refersTo(peer, node, nodeView) && !isRecorded(peer.id()))
          .map(GlusterPeer::id)
          .findFirst();
    }

    private boolean isKnown(PeerId id) {
      return pool.members().stream()
          .anyMatch(member -> pool.view(member).orElseThrow().peers().containsKey(id));
    }

    private static boolean refersTo(GlusterPeer peer, NodeName node, GlusterPool nodeView) {
      return peer.id().equals(nodeView.self()) || peer.hostname().equals(node.value());
    }

    private boolean isRecorded(PeerId id) {
      return input.ledger().peers().containsValue(id);
    }

    private boolean hostsBricks(NodeName node) {
      return input.ledger().volumes().values().stream()
          .anyMatch(volumeRecord ->
              volumeRecord instanceof VolumeRecord.Created created
                  && created.bricks().stream().anyMatch(brick -> brick.node().equals(node)));
    }
  }

  /**
   * Repairs a glusterd that is rejected by its peers, isolated by an interrupted probe, or has a
   * different UUID than the ledger. Gluster never recovers from this by itself. After its state is
   * reset, the daemon rejoins like a node with a wiped disk.
   */
  private record RejectedPeer(PlanningInput input, PoolView pool, PlanBuilder builder) {
    /**
     * Plans the reset if no information is lost by it; otherwise reports the fallback reason to the
     * operator.
     */
    void planReset(PlanSubject subject, NodeName node, Reason fallback) {
      Optional<GlusterPool> nodeView = pool.view(node);
      Optional<SortedMap<VolumeName, GlusterVolume>> volumes =
          input.known(node, NodeStatus::volumes);
      if (nodeView.isPresent()
          && hasOnlyClusterPeers(nodeView.get())
          && volumes.filter(known -> poolHasVolumes(node, known)).isPresent()) {
        PeerId self = nodeView.get().self();
        builder.add(
            subject, new GlusterdStep.ResetPeer(node, self, new TreeSet<>(volumes.get().keySet())));
      } else {
        builder.addWaiting(subject, node, fallback);
      }
    }

    /**
     * Returns true if all its peers belong to this cluster. The state of another pool is unknown.
     */
    private boolean hasOnlyClusterPeers(GlusterPool nodeView) {
      return input.ledger().peers().values().containsAll(nodeView.peers().keySet());
    }

    /**
     * Returns true if the pool has a majority without the node and has every volume that the node
     * has.
     */
    private boolean poolHasVolumes(NodeName node, SortedMap<VolumeName, GlusterVolume> volumes) {
      Optional<NodeName> coordinator = pool.coordinator().filter(member -> !member.equals(node));
      return coordinator.isPresent()
          && pool.missingQuorum(coordinator.get()).isEmpty()
          && volumes.values().stream().allMatch(volume -> hasVolume(coordinator.get(), volume));
    }

    private boolean hasVolume(NodeName member, GlusterVolume volume) {
      return pool.volume(member, volume.name())
          .filter(observed -> observed.id().equals(volume.id()))
          .isPresent();
    }
  }

  /** Checks the host configuration that a peer probe requires. */
  private record ProbePrerequisites(PlanningInput input, PoolView pool) {
    /** glusterd accepts commands from anywhere, so the firewall must be in place first. */
    Optional<Reason> findBlocker(NodeName coordinator, NodeName node) {
      List<NodeName> both = List.of(coordinator, node);
      Optional<String> missing =
          pool.members().stream()
              .filter(member -> !hasHostEntries(member))
              .findFirst()
              .map(member -> "the hosts file to be updated on " + member)
              .or(() ->
                  first(both, this::lacksFirewall)
                      .map(member -> "the firewall to be configured on " + member))
              .or(() ->
                  first(both, member -> !isGlusterdConfigured(member))
                      .map(member ->
                          "the GlusterFS service (glusterd) to be configured on " + member));
      return missing.map(Reason.Prerequisite::new);
    }

    private static Optional<NodeName> first(List<NodeName> nodes, Predicate<NodeName> condition) {
      return nodes.stream().filter(condition).findFirst();
    }

    private boolean lacksFirewall(NodeName member) {
      return input.spec().firewall() == FirewallMode.ON
          && host(member).filter(host -> host.firewall().isPresent()).isEmpty();
    }

    private Optional<HostStatus> host(NodeName member) {
      return input.known(member, NodeStatus::host);
    }

    /**
     * Configuring the unit restarts glusterd, and a restart during a probe leaves an incomplete
     * peer.
     */
    private boolean isGlusterdConfigured(NodeName member) {
      return input.observations().get(member) instanceof Observation.Reachable(var status, var jobs)
          && jobs.stream().noneMatch(job -> job.step() instanceof HostStep.ConfigureGlusterd)
          && status
              .host()
              .ifKnown()
              .filter(host -> host.glusterd() == HostStatus.GlusterdUnit.CONFIGURED)
              .isPresent();
    }

    /** An unreachable node does not take part in the probe unless it is already a peer. */
    private boolean hasHostEntries(NodeName member) {
      Optional<NodeStatus> status = input.status(member);
      return status.isEmpty()
          || status.get().host().ifKnown().filter(this::resolvesAllMembers).isPresent();
    }

    private boolean resolvesAllMembers(HostStatus host) {
      return pool.members().stream().allMatch(member -> resolves(host, member));
    }

    /**
     * The entry must have the address from the spec. For a node that is no longer in the spec, any
     * address is accepted.
     */
    private boolean resolves(HostStatus host, NodeName member) {
      IpAddress entry = host.hosts().get(member);
      NodeSpec desired = input.spec().nodes().get(member);
      return entry != null && (desired == null || desired.address().equals(entry));
    }
  }
}
