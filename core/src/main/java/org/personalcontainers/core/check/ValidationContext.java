package org.personalcontainers.core.check;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Function;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.SwarmRecord;
import org.personalcontainers.core.node.AgentJob;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.FirewallMode;
import org.personalcontainers.core.spec.ManagerSelection;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.status.BrickRootContent;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.PeerId;

/**
 * The validator's view of the planning input. It is derived from the raw records and reuses none of
 * the planner's conclusions.
 */
final class ValidationContext {
  private final ClusterSpec spec;
  private final SortedMap<NodeName, Observation> observations;
  private final Ledger ledger;
  private final SortedMap<StackName, DesiredStack> stacks;
  private final Optional<ContentHash> certificates;
  private final SortedSet<NodeName> raftMembers;

  /** Computed lazily, because most plans do not touch the swarm. */
  private Optional<Optional<SwarmStatus>> view = Optional.empty();

  ValidationContext(PlanningInput input) {
    this.spec = input.spec();
    this.observations = input.observations();
    this.ledger = input.ledger();
    this.stacks = input.stacks();
    this.certificates = input.certificates();
    this.raftMembers = input.raftMembers();
  }

  ClusterSpec spec() {
    return spec;
  }

  Ledger ledger() {
    return ledger;
  }

  /** Returns whether the operator has removed the node and has not added it to the spec again. */
  boolean isRemoved(NodeName node) {
    return ledger.isRemoved(node) && !spec.nodes().containsKey(node);
  }

  Optional<ContentHash> certificates() {
    return certificates;
  }

  Optional<DesiredStack> desiredStack(StackName stack) {
    return Optional.ofNullable(stacks.get(stack));
  }

  Iterable<Map.Entry<NodeName, Observation>> observations() {
    return observations.entrySet();
  }

  Optional<NodeStatus> status(NodeName node) {
    return observations.get(node) instanceof Observation.Reachable(NodeStatus status, var jobs)
        ? Optional.of(status)
        : Optional.empty();
  }

  /** Returns one fact about a node, or empty if the node is unreachable or the fact is unknown. */
  <T> Optional<T> known(NodeName node, Function<NodeStatus, Fact<T>> fact) {
    return status(node).map(fact).flatMap(Fact::ifKnown);
  }

  /** Omits lost nodes, which report the swarm and the volumes from before the recovery. */
  List<NodeStatus> statuses() {
    List<NodeStatus> all = new ArrayList<>(observations.size());
    for (Observation observation : observations.values()) {
      if (observation instanceof Observation.Reachable(NodeStatus status, var jobs)
          && !ledger.lostNodes().contains(status.node())) {
        all.add(status);
      }
    }
    return all;
  }

  List<AgentJob> jobs() {
    List<AgentJob> all = new ArrayList<>(0);
    for (Observation observation : observations.values()) {
      if (observation instanceof Observation.Reachable(var status, List<AgentJob> jobs)) {
        all.addAll(jobs);
      }
    }
    return all;
  }

  Optional<SwarmId> swarmId() {
    return ledger.swarm() instanceof SwarmRecord.Created(SwarmId id)
        ? Optional.of(id)
        : Optional.empty();
  }

  /** Returns the newest status of the cluster's swarm. */
  Optional<SwarmStatus> swarm() {
    if (view.isEmpty()) {
      view = Optional.of(newestView());
    }
    return view.get();
  }

  private Optional<SwarmStatus> newestView() {
    Optional<SwarmStatus> newest = Optional.empty();
    for (NodeStatus status : new TrustCheck(this, raftMembers).filter(statuses())) {
      Optional<SwarmStatus> candidate = ownSwarm(status);
      if (candidate.isPresent() && isNewer(candidate.get(), newest)) {
        newest = candidate;
      }
    }
    return newest;
  }

  private static boolean isNewer(SwarmStatus candidate, Optional<SwarmStatus> other) {
    if (other.isEmpty()) {
      return true;
    }
    int difference = readyNodes(candidate) - readyNodes(other.get());
    return difference > 0 || (difference == 0 && candidate.asOf() > other.get().asOf());
  }

  /**
   * Counts ready nodes, because a manager restored from an old disk image can lead its own swarm
   * with the same ID.
   */
  private static int readyNodes(SwarmStatus view) {
    int ready = 0;
    for (SwarmNode node : view.nodes().values()) {
      ready += node.isReady() ? 1 : 0;
    }
    return ready;
  }

  /** Returns the node's view of the cluster's swarm, if it is a swarm manager that has a leader. */
  Optional<SwarmStatus> ownSwarm(NodeStatus status) {
    return status.cluster() instanceof Fact.Known<SwarmStatus>(SwarmStatus cluster)
            && ledger.swarm() instanceof SwarmRecord.Created(SwarmId id)
            && cluster.id().equals(id)
        ? Optional.of(cluster)
        : Optional.empty();
  }

  /**
   * Returns whether the swarm reports the node as ready and the node confirms that it is this
   * member.
   */
  boolean isHealthy(SwarmNode member) {
    return member.isReady()
        && observations.get(member.hostname())
            instanceof Observation.Reachable(var status, var jobs)
        && status.swarm()
            instanceof Fact.Known<SwarmMembership>(SwarmMembership.Member(var id, _, _, _))
        && id.equals(member.id());
  }

  /** Returns whether the spec enables the firewall but the node is not known to have it. */
  boolean lacksFirewall(NodeStatus status) {
    return spec.firewall() == FirewallMode.ON
        && status.host().ifKnown().flatMap(HostStatus::firewall).isEmpty();
  }

  boolean isRecorded(NodeName node, PeerId id) {
    return id.equals(ledger.peers().get(node));
  }

  /** Returns the content of a volume's brick root. The outer value is empty if it is unknown. */
  Optional<Optional<BrickRootContent>> bricks(NodeName node, VolumeName volume) {
    return observations.get(node) instanceof Observation.Reachable(var status, var jobs)
            && status.bricks()
                instanceof Fact.Known<SortedMap<VolumeName, BrickRootContent>>(var roots)
        ? Optional.of(Optional.ofNullable(roots.get(volume)))
        : Optional.empty();
  }

  static Optional<GlusterVolume> volume(NodeStatus reporter, VolumeName name) {
    return reporter.volumes()
            instanceof Fact.Known<SortedMap<VolumeName, GlusterVolume>>(var volumes)
        ? Optional.ofNullable(volumes.get(name))
        : Optional.empty();
  }

  /** Returns whether the brick directory was observed with the right marker. */
  boolean isCreated(VolumeName volume, BrickLocation location) {
    Optional<Optional<BrickRootContent>> root = bricks(location.node(), volume);
    return root.isPresent() && root.get().isPresent() && isCreated(root.get().get(), location);
  }

  /** Returns whether the right marker was observed, regardless of the brick directory. */
  boolean hasMarker(VolumeName volume, BrickLocation location) {
    return bricks(location.node(), volume)
        .flatMap(root -> root)
        .filter(root -> location.id().equals(root.markers().get(location.number())))
        .isPresent();
  }

  /** Returns the mount point of the brick's disk if that disk is not mounted. */
  Fact<Optional<HostPath>> missingDisk(BrickLocation location) {
    return observations.get(location.node()) instanceof Observation.Reachable(var status, var jobs)
        ? status.host().flatMap(host -> host.missingDisk(location.path()))
        : Fact.unknown("the node is unreachable");
  }

  private static boolean isCreated(BrickRootContent root, BrickLocation location) {
    return location.id().equals(root.markers().get(location.number()))
        && root.bricks().containsKey(location.number());
  }

  /**
   * Finds the macvlan network that a node's configuration belongs to. It matches by settings,
   * because the configuration can have any name.
   */
  Optional<NetworkSpec.Macvlan> macvlanSpec(SwarmStep.CreateMacvlanRange create) {
    for (NetworkSpec network : spec.networks().values()) {
      if (network instanceof NetworkSpec.Macvlan macvlan
          && macvlan.subnet().equals(create.subnet())
          && macvlan.gateway().equals(create.gateway())
          && macvlan.parent().equals(create.parent())) {
        return Optional.of(macvlan);
      }
    }
    return Optional.empty();
  }

  /**
   * Selects the nodes whose swarm reports are trusted, independently of the planner. Workers are
   * not trusted, because an attacker with root on a worker could use a forged report to become a
   * manager.
   */
  private record TrustCheck(ValidationContext context, SortedSet<NodeName> raftMembers) {
    List<NodeStatus> filter(List<NodeStatus> all) {
      if (raftMembers.isEmpty()) {
        return all;
      }
      Set<NodeName> trusted = trusted();
      Set<NodeName> accepted = new HashSet<>(trusted);
      boolean noTrustedReport = true;
      for (NodeStatus status : all) {
        Optional<SwarmStatus> view = context.ownSwarm(status);
        if (view.isPresent() && trusted.contains(status.node())) {
          noTrustedReport = false;
          addManagers(view.get(), accepted);
        }
      }
      return noTrustedReport && !awaitsLeader(all) ? all : retainAccepted(accepted, all);
    }

    private Set<NodeName> trusted() {
      Set<NodeName> trusted = new HashSet<>(raftMembers);
      if (context.spec().managers() instanceof ManagerSelection.Listed(var listed)) {
        trusted.addAll(listed);
      }
      return trusted;
    }

    private static void addManagers(SwarmStatus view, Set<NodeName> accepted) {
      for (SwarmNode member : view.nodes().values()) {
        if (member.role() == SwarmRole.MANAGER) {
          accepted.add(member.hostname());
        }
      }
    }

    /** Returns whether a Raft member is, or might be, a manager of the cluster's swarm. */
    private boolean awaitsLeader(List<NodeStatus> all) {
      int reachable = 0;
      for (NodeStatus status : all) {
        if (raftMembers.contains(status.node())) {
          reachable++;
          if (mightBeSwarmManager(status.swarm()) && !isInOtherSwarm(status.swarm())) {
            return true;
          }
        }
      }
      return reachable * 2 <= raftMembers.size();
    }

    private boolean isInOtherSwarm(Fact<SwarmMembership> swarm) {
      return swarm instanceof Fact.Known<SwarmMembership>(SwarmMembership.Member member)
          && member.swarm().isPresent()
          && !member.swarm().equals(context.swarmId());
    }

    private static boolean mightBeSwarmManager(Fact<SwarmMembership> swarm) {
      return switch (swarm) {
        case Fact.Unknown<SwarmMembership> unknown -> true;
        case Fact.Known<SwarmMembership>(SwarmMembership membership) ->
            membership instanceof SwarmMembership.ClockSkew
                || (membership instanceof SwarmMembership.Member member
                    && member.role() == SwarmRole.MANAGER);
      };
    }

    private static List<NodeStatus> retainAccepted(Set<NodeName> accepted, List<NodeStatus> all) {
      List<NodeStatus> result = new ArrayList<>(all.size());
      for (NodeStatus status : all) {
        if (accepted.contains(status.node())) {
          result.add(status);
        }
      }
      return result;
    }
  }
}
