package org.personalcontainers.manager.cluster.join;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.doctor.HostFacts;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.LedgerWriter;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.MacvlanNodeConfig;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNetwork;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.transport.join.JoinCandidate;

/**
 * A swarm and its Gluster volumes that were set up by hand, as their nodes report them.
 *
 * @param local the status of the node that runs the adoption, which is the most recent one
 * @param members the swarm's nodes, by the names of their agents
 */
record HandBuiltCluster(NodeStatus local, SwarmStatus swarm, SortedMap<NodeName, Member> members) {
  /** A node of the swarm. */
  record Member(
      NodeStatus status,
      SwarmNode node,
      IpAddress address,
      Optional<HostFacts.GlusterUsage> usage) {
    PeerId peer() {
      return known(status, "the Gluster pool", status.pool()).self();
    }

    SortedMap<HostPath, MountStatus> mounts() {
      return known(status, "its mounts", status.mounts());
    }
  }

  /** Throws unless this node manages a swarm whose nodes have all sent a join request. */
  static HandBuiltCluster observe(BootstrapCandidates candidates) {
    NodeStatus local = status(candidates.require(candidates.self()));
    if (!(known(local, "Docker", local.swarm()) instanceof SwarmMembership.Member self)) {
      throw new InvalidValueException(
          "cannot adopt: this node is not in a swarm",
          "run the command on a manager of the swarm; to create a new cluster, run: pcctl cluster bootstrap");
    }
    if (self.role() != SwarmRole.MANAGER) {
      throw new InvalidValueException(
          "cannot adopt: this node is a swarm worker", "run the command on a manager of the swarm");
    }
    SwarmStatus swarm = known(local, "the swarm", local.cluster());
    SortedMap<NodeName, Member> members = new TreeMap<>();
    for (SwarmNode node : swarm.nodes().values()) {
      if (!candidates.byName().containsKey(node.hostname())) {
        throw missing(node, "has not sent a join request");
      }
      JoinCandidate candidate = candidates.require(node.hostname());
      NodeStatus status = status(candidate);
      if (!(known(status, "Docker", status.swarm()) instanceof SwarmMembership.Member member)
          || !member.id().equals(node.id())
          || !node.isReady()) {
        throw missing(node, "is not ready");
      }
      members.put(
          node.hostname(),
          new Member(
              status,
              node,
              member.address().orElse(node.address()),
              candidate
                  .observation()
                  .flatMap(HostFacts::attachedTo)
                  .flatMap(HostFacts::glusterUsage)));
    }
    return new HandBuiltCluster(local, swarm, members);
  }

  private static InvalidValueException missing(SwarmNode node, String problem) {
    return new InvalidValueException(
        "cannot adopt: swarm node %s (%s) %s".formatted(node.hostname(), node.address(), problem),
        "start it, install the packages and join.yml on it, and try again; if it no longer exists, run: docker node rm --force "
            + node.id());
  }

  private static NodeStatus status(JoinCandidate candidate) {
    return switch (BootstrapProposal.parseObservation(candidate.observation())) {
      case Observation.Reachable reachable -> reachable.status();
      case Observation.Unreachable unreachable ->
          NodeStatus.builder(candidate.node().name()).build();
    };
  }

  /** Returns the value, or throws a retryable failure. */
  static <T> T known(NodeStatus status, String subject, Fact<T> fact) {
    return switch (fact) {
      case Fact.Known<T>(T value) -> value;
      case Fact.Unknown<T>(String reason) ->
          throw BootstrapException.retryable(
              "cannot adopt: %s cannot check %s: %s".formatted(status.node(), subject, reason),
              "try again in 30 seconds; for details, run on that node: pcctl cluster doctor");
    };
  }

  /**
   * Returns the members that are in a Gluster pool or have volumes. The others need no glusterd.
   */
  List<Member> peers() {
    return members.values().stream()
        .filter(member ->
            member.status().pool().ifKnown().filter(pool -> !pool.peers().isEmpty()).isPresent()
                || member
                    .status()
                    .volumes()
                    .ifKnown()
                    .filter(volumes -> !volumes.isEmpty())
                    .isPresent())
        .toList();
  }

  /** Returns the status that the volumes are read from. This node may only be a client. */
  NodeStatus storageReporter() {
    List<NodeStatus> peers = peers().stream().map(Member::status).toList();
    return peers.isEmpty() || peers.contains(local) ? local : peers.getFirst();
  }

  SortedMap<VolumeName, GlusterVolume> volumes() {
    NodeStatus reporter = storageReporter();
    return known(reporter, "the Gluster volumes", reporter.volumes());
  }

  NodeName host(Brick brick) {
    return peers().stream()
        .filter(member -> member.peer().equals(brick.host()))
        .map(member -> member.node().hostname())
        .findFirst()
        .orElseThrow(() ->
            new InvalidValueException(
                "cannot adopt: brick %s is on Gluster peer %s, which is not a node of the swarm or whose glusterd does not respond"
                    .formatted(brick.path(), peerName(brick.host())),
                "start glusterd on it, join it to the swarm, install the packages and join.yml on it, and try again"));
  }

  private String peerName(PeerId id) {
    return storageReporter()
        .pool()
        .ifKnown()
        .map(pool -> pool.peers().get(id))
        .map(GlusterPeer::hostname)
        .orElse(id.value());
  }

  /** Returns each node's configuration of a macvlan network, for the nodes that have one. */
  SortedMap<NodeName, MacvlanNodeConfig> configurations(SwarmNetwork.Macvlan network) {
    SortedMap<NodeName, MacvlanNodeConfig> configurations = new TreeMap<>();
    members.forEach((name, member) ->
        Optional.ofNullable(
                known(member.status(), "its networks", member.status().networks())
                    .get(network.configuration()))
            .ifPresent(configuration -> configurations.put(name, configuration)));
    return configurations;
  }

  /** Returns a ledger in which the existing resources of the spec are recorded as created. */
  Ledger ledger(ClusterId id, ClusterSpec spec) {
    NodeName self = local.node();
    List<LedgerEntry> entries =
        new ArrayList<>(
            List.of(new LedgerEntry.SwarmPending(self), new LedgerEntry.SwarmCreated(swarm.id())));
    for (var member : peers()) {
      entries.add(new LedgerEntry.PeerCreated(member.node().hostname(), member.peer()));
    }
    for (NetworkName name : spec.networks().keySet()) {
      if (swarm.networks().get(name) instanceof SwarmNetwork.Macvlan network) {
        configurations(network)
            .forEach((node, configuration) ->
                entries.add(new LedgerEntry.RangeAllocated(name, node, configuration.range())));
      }
    }
    for (VolumeSpec desired : spec.storage().volumes().values()) {
      GlusterVolume volume = volumes().get(desired.name());
      if (volume != null) {
        entries.add(
            new LedgerEntry.VolumePending(
                volume.name(),
                volume.bricks().stream()
                    .map(brick ->
                        BrickLocation.adopted(
                            host(brick), desired.brickRoot(), volume.id(), brick.path()))
                    .toList()));
        entries.add(new LedgerEntry.VolumeCreated(volume.name(), volume.id()));
      }
    }
    Ledger ledger = Ledger.empty(id);
    for (LedgerEntry entry : entries) {
      ledger =
          switch (LedgerWriter.write(ledger, entry)) {
            case LedgerWriter.Outcome.Written(Ledger written) -> written;
            case LedgerWriter.Outcome.Rejected(String reason) ->
                throw new InvalidValueException(
                    "cannot adopt: " + reason,
                    "give each node its own Gluster UUID and macvlan range");
          };
    }
    return ledger;
  }
}
