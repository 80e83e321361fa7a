package org.personalcontainers.core.plan;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.SwarmRecord;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.JobReport;
import org.personalcontainers.core.operation.MaintenanceTask;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.FirewallMode;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.ShareSpec;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.ShareStatus;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.status.StorageTlsStatus;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.status.UnhealthyContainers;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.ShareName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.PeerId;

/** The input of the planner: the spec, the observations and the ledger. */
public final class PlanningInput {
  private final ClusterSpec spec;
  private final SortedMap<NodeName, Observation> observations;
  private final Ledger ledger;
  private final SortedMap<StackName, DesiredStack> stacks;
  private final Optional<ContentHash> certificates;
  private final SortedSet<NodeName> raftMembers;
  private final SortedMap<NodeName, NodeStatus> statuses;
  private final SortedMap<NodeName, SwarmStatus> views;
  private final Optional<SwarmView> swarm;

  /** Creates an input without stacks. */
  public PlanningInput(
      ClusterSpec spec, SortedMap<NodeName, Observation> observations, Ledger ledger) {
    this(spec, observations, ledger, new TreeMap<>());
  }

  /** Creates an input without a certificate bundle. */
  public PlanningInput(
      ClusterSpec spec,
      SortedMap<NodeName, Observation> observations,
      Ledger ledger,
      SortedMap<StackName, DesiredStack> stacks) {
    this(spec, observations, ledger, stacks, Optional.empty());
  }

  /** Creates an input without Raft members, in which every node's swarm report is trusted. */
  public PlanningInput(
      ClusterSpec spec,
      SortedMap<NodeName, Observation> observations,
      Ledger ledger,
      SortedMap<StackName, DesiredStack> stacks,
      Optional<ContentHash> certificates) {
    this(spec, observations, ledger, stacks, certificates, new TreeSet<>());
  }

  /**
   * Creates an input.
   *
   * @param raftMembers the nodes that are Raft members; empty if unknown
   */
  public PlanningInput(
      ClusterSpec spec,
      SortedMap<NodeName, Observation> observations,
      Ledger ledger,
      SortedMap<StackName, DesiredStack> stacks,
      Optional<ContentHash> certificates,
      SortedSet<NodeName> raftMembers) {
    this.spec = spec;
    this.observations = SortedCopies.copy(observations);
    this.ledger = ledger;
    this.stacks = withStopped(stacks, ledger);
    this.certificates = certificates;
    this.raftMembers = SortedCopies.copy(raftMembers);
    this.statuses = statuses(this.observations, ledger);
    this.views = new TrustedReporters(spec, statuses, this.raftMembers).filter(viewsOfOwnSwarm());
    this.swarm = newestView();
  }

  /** The stored state is unchanged, so the stack starts again however the operation ends. */
  private static SortedMap<StackName, DesiredStack> withStopped(
      SortedMap<StackName, DesiredStack> stacks, Ledger ledger) {
    SortedMap<StackName, DesiredStack> result = SortedCopies.copy(stacks);
    Collection<StackName> names =
        ledger.operations().shutdown().isPresent()
            ? stacks.keySet()
            : ledger.operations().running().stream()
                .flatMap(it -> it.task().stoppedStack().stream())
                .toList();
    for (StackName name : names) {
      if (stacks.get(name) instanceof DesiredStack.Running run) {
        DesiredStack stopped = new DesiredStack.Stopped(run.content(), run.settings());
        result = SortedCopies.with(result, name, stopped);
      }
    }
    return result;
  }

  private static SortedMap<NodeName, NodeStatus> statuses(
      SortedMap<NodeName, Observation> observations, Ledger ledger) {
    TreeMap<NodeName, NodeStatus> statuses = new TreeMap<>();
    observations.forEach((name, observation) -> {
      if (observation instanceof Observation.Reachable(NodeStatus status, var jobs)) {
        statuses.put(name, ledger.lostNodes().contains(name) ? withoutFormerState(status) : status);
      }
    });
    return SortedCopies.copy(statuses);
  }

  /** A lost node reports a swarm and volumes that have the cluster's IDs but are outdated. */
  private static NodeStatus withoutFormerState(NodeStatus status) {
    String reason = status.node() + " was lost in a recovery and must be reset before it can join";
    return status.toBuilder()
        .swarm(Fact.unknown(reason))
        .cluster(Fact.unknown(reason))
        .pool(Fact.unknown(reason))
        .volumes(Fact.unknown(reason))
        .mounts(Fact.unknown(reason))
        .build();
  }

  /**
   * Returns the swarm view with the most ready nodes, and the newest among those; empty if no swarm
   * manager has a leader. The node count comes first because a manager restored from an old disk
   * image can lead its own swarm with the same ID.
   */
  private Optional<SwarmView> newestView() {
    return views.entrySet().stream()
        .map(view -> new SwarmView(view.getKey(), view.getValue()))
        .max(
            Comparator.comparingLong(PlanningInput::readyNodes)
                .thenComparingLong(PlanningInput::asOf))
        .map(view ->
            new SwarmView(
                view.via(), new UnhealthyContainers(statuses.values()).correct(view.cluster())));
  }

  private SortedMap<NodeName, SwarmStatus> viewsOfOwnSwarm() {
    TreeMap<NodeName, SwarmStatus> ownViews = new TreeMap<>();
    if (ledger.swarm() instanceof SwarmRecord.Created(var id)) {
      statuses.forEach((node, status) ->
          status
              .cluster()
              .ifKnown()
              .filter(cluster -> cluster.id().equals(id))
              .ifPresent(cluster -> ownViews.put(node, cluster)));
    }
    return ownViews;
  }

  private static long asOf(SwarmView view) {
    return view.cluster().asOf();
  }

  private static long readyNodes(SwarmView view) {
    return view.cluster().nodes().values().stream().filter(SwarmNode::isReady).count();
  }

  /** The status of the cluster's swarm, and the swarm manager that reported it. */
  public record SwarmView(NodeName via, SwarmStatus cluster) {}

  public ClusterSpec spec() {
    return spec;
  }

  public SortedMap<NodeName, Observation> observations() {
    return observations;
  }

  public Ledger ledger() {
    return ledger;
  }

  /**
   * Returns the desired state of each stack. A stack is stopped while its data is copied, and
   * during a shutdown.
   */
  public SortedMap<StackName, DesiredStack> stacks() {
    return stacks;
  }

  /** Returns the hash of the certificate bundle that ingress nodes should have, if there is one. */
  public Optional<ContentHash> certificates() {
    return certificates;
  }

  /** Returns the nodes that are Raft members; empty if unknown. */
  public SortedSet<NodeName> raftMembers() {
    return raftMembers;
  }

  /** Returns the status of each reachable node. */
  public SortedMap<NodeName, NodeStatus> statuses() {
    return statuses;
  }

  public Optional<NodeStatus> status(NodeName node) {
    return Optional.ofNullable(statuses.get(node));
  }

  /** Returns one fact about a node, or empty if the node is unreachable or the fact is unknown. */
  public <T> Optional<T> known(NodeName node, Function<NodeStatus, Fact<T>> fact) {
    return status(node).map(fact).flatMap(Fact::ifKnown);
  }

  /** Returns the node's TLS configuration for Gluster, if it is known. */
  public Optional<StorageTlsStatus> storageTls(NodeName node) {
    return known(node, NodeStatus::host).map(HostStatus::storageTlsOrNone);
  }

  /** Returns whether the spec or a maintenance operation wants the node to be empty. */
  public boolean drains(NodeName node) {
    NodeSpec own = spec.nodes().get(node);
    return (own != null && own.availability() == Availability.DRAIN)
        || (maintenance().filter(task -> task.drains() && task.node().equals(node)).isPresent()
            && spec.nodes().values().stream()
                .anyMatch(
                    other -> !other.equals(own) && other.availability() == Availability.ACTIVE));
  }

  public Optional<MaintenanceTask.MaintainNodes> maintenance() {
    return ledger.operations().running(MaintenanceTask.MaintainNodes.class).stream().findFirst();
  }

  /** Returns whether the cluster has too few managers to keep quorum without this one. */
  public boolean isEssentialManager(NodeName node) {
    return raftMembers.contains(node) && raftMembers.size() < 3;
  }

  /** Returns empty if keepalived is not configured on the node, or if that is unknown. */
  public Optional<HostStatus.Vip> vip(NodeName node) {
    return known(node, NodeStatus::host).flatMap(HostStatus::vip);
  }

  /** Returns the reachable nodes that have the floating address of the spec. */
  public List<NodeName> vipHolders() {
    return statuses.keySet().stream()
        .filter(node ->
            vip(node)
                .filter(it ->
                    it.held() && spec.ingress().vip().equals(Optional.of(it.config().address())))
                .isPresent())
        .toList();
  }

  /** Returns whether a node of the cluster may be what answers at the address. */
  public boolean mayHoldVip(IpAddress address) {
    return statuses.keySet().stream()
        .flatMap(node -> vip(node).stream())
        .anyMatch(it -> it.config().address().equals(address));
  }

  public Optional<SwarmView> swarm() {
    return swarm;
  }

  /** Returns the stacks that run in the swarm, or empty if they are unknown. */
  public Optional<SortedMap<StackName, StackStatus>> observedStacks() {
    return swarm.flatMap(view -> view.cluster().stacks().ifKnown());
  }

  /** Returns empty if the stack is not deployed, or if the stacks are unknown. */
  public Optional<StackStatus> observedStack(StackName name) {
    return observedStacks().map(all -> all.get(name));
  }

  /** Returns the swarm status that the node reports, if its report is trusted. */
  public Optional<SwarmStatus> view(NodeName node) {
    return Optional.ofNullable(views.get(node));
  }

  /**
   * Returns the addresses that can access the cluster ports and the volumes: those of the nodes in
   * the spec and of all remaining swarm members. Deleting a node from cluster.yml therefore does
   * not block it. A node that has just joined is a member before the swarm has its address. Lost
   * nodes are excluded.
   */
  public SortedSet<IpAddress> allowedAddresses() {
    TreeSet<IpAddress> addresses = new TreeSet<>();
    spec.nodes().values().stream()
        .filter(node -> !ledger.lostNodes().contains(node.name()))
        .forEach(node -> addresses.add(node.address()));
    swarm.ifPresent(view ->
        view.cluster().nodes().values().stream()
            .filter(member -> !hasMoved(member) && !ledger.lostNodes().contains(member.hostname()))
            .forEach(member -> addresses.add(member.address())));
    addresses.remove(IpAddress.UNSPECIFIED);
    return SortedCopies.copy(addresses);
  }

  /**
   * The swarm keeps the address that a manager joined with. The machine can have a new address by
   * now, and the router may have assigned the old one to another device.
   */
  private boolean hasMoved(SwarmNode member) {
    return member.role() == SwarmRole.MANAGER
        && spec.nodes().containsKey(member.hostname())
        && known(member.hostname(), NodeStatus::machine)
            .map(MachineStatus::addresses)
            .map(addresses -> !addresses.containsKey(member.address()))
            .orElseGet(() -> isBlockedEverywhere(member.address()));
  }

  /** An unreachable manager is known to have moved if no firewall allows its address any more. */
  private boolean isBlockedEverywhere(IpAddress address) {
    List<SortedSet<IpAddress>> tables =
        statuses.values().stream()
            .flatMap(status -> status.host().ifKnown().flatMap(HostStatus::firewall).stream())
            .toList();
    return !tables.isEmpty() && tables.stream().noneMatch(allowed -> allowed.contains(address));
  }

  /**
   * Returns whether the operator has removed the node from the cluster, so that it must be cleaned
   * up.
   */
  public boolean isRemoved(NodeName node) {
    return ledger.isRemoved(node) && !spec.nodes().containsKey(node);
  }

  /** Returns the disruptive background jobs that are running on any node. */
  public List<JobId> disruptingJobs() {
    return statuses.values().stream()
        .flatMap(status -> status.jobs().stream())
        .filter(JobReport::disrupting)
        .map(JobReport::id)
        .toList();
  }

  /**
   * Returns the Gluster peer IDs of the bricks' nodes that have left the cluster, if any. An agent
   * cannot find those by name, because the hosts file no longer has their addresses.
   */
  public Optional<SortedMap<NodeName, PeerId>> formerPeers(List<BrickLocation> bricks) {
    SortedMap<NodeName, PeerId> peers = new TreeMap<>(ledger.peers());
    peers
        .keySet()
        .retainAll(
            bricks.stream()
                .map(BrickLocation::node)
                .filter(
                    node -> !spec.nodes().containsKey(node) || ledger.lostNodes().contains(node))
                .toList());
    return peers.isEmpty() ? Optional.empty() : Optional.of(peers);
  }

  /**
   * Returns whether all swarm members are known. Until then, no address must be blocked, except by
   * a recovery from lost nodes.
   */
  public boolean areMembersKnown() {
    return swarm.isPresent()
        || !(ledger.swarm() instanceof SwarmRecord.Created)
        || ledger.operations().recovery().filter(task -> !task.lostNodes().isEmpty()).isPresent();
  }

  /**
   * Returns whether the node can no longer reach the lost nodes by name, and its firewall blocks
   * them.
   */
  public boolean isolatesLostNodes(NodeStatus status) {
    if (!(status.host() instanceof Fact.Known<HostStatus>(var host))) {
      return false;
    }
    boolean filtered =
        spec.firewall() == FirewallMode.OFF
            || host.firewall()
                .filter(allowed -> allowed.stream().allMatch(address -> isExpected(host, address)))
                .isPresent();
    return filtered
        && ledger.lostNodes().stream()
            .filter(node -> !node.equals(status.node()))
            .allMatch(node -> IpAddress.UNROUTABLE.equals(host.hosts().get(node)));
  }

  /** A node that is only missing from the spec stays in the hosts file and in the firewall. */
  private boolean isExpected(HostStatus host, IpAddress address) {
    return allowedAddresses().contains(address)
        || host.hosts().entrySet().stream()
            .anyMatch(entry ->
                entry.getValue().equals(address) && !ledger.lostNodes().contains(entry.getKey()));
  }

  /**
   * Returns the volume from the first peer that reports it. All peers have the same volume
   * configuration.
   */
  public Optional<GlusterVolume> volume(VolumeName name) {
    return statuses().values().stream()
        .flatMap(status -> status.volumes().ifKnown().stream())
        .flatMap(volumes -> Optional.ofNullable(volumes.get(name)).stream())
        .findFirst();
  }

  /** Returns the number of entries that are pending heal, if known. */
  public Optional<Integer> pendingHeals(VolumeName name) {
    return volume(name).map(GlusterVolume::pendingHeals).flatMap(Fact::ifKnown);
  }

  /** Returns the swarm node whose ID the node reports, once it has registered its host name. */
  public Optional<SwarmNode> member(NodeName node) {
    return swarm.flatMap(view ->
        known(node, NodeStatus::swarm)
            .filter(SwarmMembership.Member.class::isInstance)
            .map(SwarmMembership.Member.class::cast)
            .flatMap(member -> view.cluster().node(member.id()))
            .filter(member -> !member.isUnregistered()));
  }

  /** Returns the state of a share of the spec on each node whose state is known. */
  public SortedMap<NodeName, ShareStatus> shareStatuses(ShareName share) {
    ShareSpec config = Objects.requireNonNull(spec().sharesOrNone().get(share));
    SortedMap<NodeName, ShareStatus> all = new TreeMap<>();
    for (NodeName node : spec().nodes().keySet()) {
      known(node, NodeStatus::host)
          .ifPresent(host ->
              all.put(
                  node,
                  Optional.ofNullable(host.sharesOrNone().get(share))
                      .filter(it -> it.config().equals(config))
                      .orElse(
                          new ShareStatus(config, ShareStatus.State.MOUNTING, Optional.empty()))));
    }
    return all;
  }
}
