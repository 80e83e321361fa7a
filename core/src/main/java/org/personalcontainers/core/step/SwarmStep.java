package org.personalcontainers.core.step;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.spec.InterfaceName;
import org.personalcontainers.core.spec.IpAddress;
import org.personalcontainers.core.spec.LabelName;
import org.personalcontainers.core.spec.NetworkName;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.SortedCopies;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.core.spec.StoredDefault;
import org.personalcontainers.core.spec.Subnet;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MacvlanNodeConfig;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNetwork;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;

/**
 * Steps that change the swarm. A step that affects another swarm node names the swarm manager that
 * executes it.
 */
public sealed interface SwarmStep extends NodeStep {
  /** A step that changes the node's Docker daemon or its swarm membership. */
  sealed interface DaemonStep extends SwarmStep {
    @Override
    default Set<StepLock> locks() {
      return Set.of(StepLock.of(StepLock.Kind.DOCKER));
    }
  }

  /** A step that changes one node object in the swarm. */
  sealed interface MemberStep extends SwarmStep {
    SwarmNodeId member();

    @Override
    default Set<StepLock> locks() {
      return Set.of(StepLock.on(StepLock.Kind.MEMBER, member()));
    }
  }

  /**
   * Creates the swarm. The step is stale if the node is already in a swarm.
   *
   * @param pool the address pool for networks that have no configured subnet
   */
  record InitSwarm(NodeName node, IpAddress advertise, Subnet pool) implements DaemonStep {
    /** Docker's default address pool. */
    public static final Subnet DEFAULT_POOL = Subnet.parse("10.0.0.0/8");

    private static final Duration DEFAULT_HEARTBEAT = Duration.ofSeconds(5);

    @Override
    public String action() {
      return "initialize the swarm at "
          + advertise
          + (pool.equals(DEFAULT_POOL) ? "" : " with address pool " + pool);
    }

    @Override
    public void predict(PredictedState state) {
      SwarmNode self = newNode(node, advertise, SwarmRole.MANAGER);
      SwarmId id = new SwarmId("(new swarm)");
      var swarm = new SwarmStatus(id, 1, DEFAULT_HEARTBEAT, 1, new TreeMap<>(), new TreeMap<>());
      state.update(node, status -> asManager(status, self.id(), swarm.withNode(self)));
    }
  }

  /** Joins the given swarm with a token from the swarm manager {@code via}. */
  record JoinSwarm(
      NodeName node,
      IpAddress advertise,
      SwarmId swarm,
      SwarmRole role,
      NodeName via,
      IpAddress remote)
      implements DaemonStep {

    @Override
    public String action() {
      return "join the swarm via " + via + " as " + StepText.lowerCase(role);
    }

    @Override
    public void predict(PredictedState state) {
      SwarmNode self = newNode(node, advertise, role);
      state.updateSwarm(current -> current.withNode(self));
      state.update(
          node,
          status ->
              role == SwarmRole.MANAGER
                  ? asManager(status, self.id(), state.swarm(via))
                  : asWorker(status, self.id()));
    }
  }

  /** Aborts an incomplete swarm join or init. The step is stale if the node is a swarm member. */
  record AbandonJoin(NodeName node) implements DaemonStep {

    @Override
    public String action() {
      return "abort an incomplete swarm join or init";
    }

    @Override
    public void predict(PredictedState state) {
      state.update(node, status -> withoutSwarmView(status, new SwarmMembership.Inactive()));
    }
  }

  /**
   * Leaves the swarm in which the node has the expected ID. Swarm state that only this node held is
   * lost.
   */
  record LeaveSwarm(NodeName node, SwarmNodeId expected) implements DaemonStep {

    @Override
    public Impact impact() {
      return Impact.DESTRUCTIVE;
    }

    @Override
    public String action() {
      return "leave the current swarm (node ID " + expected + ")";
    }

    @Override
    public void predict(PredictedState state) {
      state.update(node, status -> withoutSwarmView(status, new SwarmMembership.Inactive()));
    }
  }

  /**
   * Makes this swarm manager the only one. The swarm keeps its ID, services, secrets and networks.
   * The step does nothing if the swarm has a leader.
   */
  record ForceNewSwarm(NodeName node, IpAddress advertise, SwarmId swarm) implements DaemonStep {
    @Override
    public Impact impact() {
      return Impact.DISRUPTIVE;
    }

    @Override
    public String action() {
      return "become the only swarm manager, which restarts the tasks on this node";
    }

    @Override
    public void predict(PredictedState state) {
      SwarmMembership manager =
          new SwarmMembership.Member(
              new SwarmNodeId("(unchanged)"), SwarmRole.MANAGER, Optional.of(swarm));
      state.update(node, status -> status.withSwarm(Fact.known(manager)));
    }
  }

  /** Restarts a Docker daemon that rejected its certificates while the clock was wrong. */
  record RestartDocker(NodeName node) implements DaemonStep {

    @Override
    public String action() {
      return "restart Docker after a clock correction";
    }

    @Override
    public void predict(PredictedState state) {
      String reason = "the swarm state cannot be predicted until Docker has restarted";
      state.update(node, status -> status.withSwarm(Fact.unknown(reason)));
    }
  }

  record SetHeartbeat(NodeName node, SwarmId swarm, Duration heartbeat, long version)
      implements SwarmStep {
    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.of(StepLock.Kind.SWARM_SETTINGS));
    }

    @Override
    public String action() {
      return "set the swarm heartbeat to "
          + (heartbeat.toMillis() % 1000 == 0
              ? heartbeat.toSeconds() + "s"
              : heartbeat.toMillis() + "ms");
    }

    @Override
    public void predict(PredictedState state) {
      state.updateSwarm(current -> current.withHeartbeat(heartbeat));
    }
  }

  /**
   * Replaces a node's labels. The step is stale if they have changed since it was planned. It
   * ignores the node's version, which changes every few seconds while a task keeps failing.
   */
  record LabelNode(
      NodeName node,
      SwarmNodeId member,
      NodeName name,
      SortedMap<LabelName, String> expected,
      SortedMap<LabelName, String> labels)
      implements MemberStep {

    public LabelNode {
      expected = SortedCopies.copy(expected);
      labels = SortedCopies.copy(labels);
    }

    @Override
    public String action() {
      var visible = SortedCopies.without(labels, LabelName.MANAGED_LABELS);
      return visible.isEmpty()
          ? "remove all labels from " + name
          : "set labels of " + name + " to " + StepText.pairs(visible);
    }

    @Override
    public void predict(PredictedState state) {
      state.updateSwarmNode(member, current -> current.withLabels(labels));
    }
  }

  record SetAvailability(
      NodeName node, SwarmNodeId member, NodeName name, Availability availability, long version)
      implements MemberStep {

    @Override
    public Impact impact() {
      return availability == Availability.DRAIN ? Impact.DISRUPTIVE : Impact.SAFE;
    }

    @Override
    public String action() {
      return "set availability of " + name + " to " + StepText.lowerCase(availability);
    }

    @Override
    public void predict(PredictedState state) {
      state.updateSwarmNode(member, current -> current.withAvailability(availability));
    }
  }

  record PromoteNode(NodeName node, SwarmNodeId member, NodeName name, long version)
      implements MemberStep {

    @Override
    public String action() {
      return "promote " + name + " to manager";
    }

    @Override
    public void predict(PredictedState state) {
      state.updateSwarmNode(member, current -> current.withRole(SwarmRole.MANAGER));
      state.update(name, status -> asManager(status, member, state.swarm(node)));
    }
  }

  record DemoteNode(NodeName node, SwarmNodeId member, NodeName name, long version)
      implements MemberStep {

    @Override
    public Impact impact() {
      return Impact.DISRUPTIVE;
    }

    @Override
    public String action() {
      return "demote " + name + " to worker";
    }

    @Override
    public void predict(PredictedState state) {
      state.updateSwarmNode(member, current -> current.withRole(SwarmRole.WORKER));
      state.updateAll(status -> isMember(status) ? asWorker(status, member) : status);
    }

    /** Also matches a rolled-back manager, which recovers once it is demoted. */
    private boolean isMember(NodeStatus status) {
      return switch (status.swarm()) {
        case Fact.Known<SwarmMembership>(SwarmMembership.Member self) -> self.id().equals(member);
        case Fact.Known<SwarmMembership>(SwarmMembership.RolledBack self) ->
            self.id().equals(member);
        default -> false;
      };
    }
  }

  /**
   * Removes a node from the swarm. Either it is down and its machine now reports another node ID,
   * or the operator has removed it and it is down or drained.
   */
  record RemoveMember(NodeName node, SwarmNodeId member, NodeName name, long version)
      implements MemberStep {

    @Override
    public String action() {
      return "remove swarm node "
          + member
          + (name.value().equals(member.value()) ? " (incomplete join)" : " (" + name + ")");
    }

    @Override
    public void predict(PredictedState state) {
      state.updateSwarm(current -> current.withoutNode(member));
    }
  }

  record CreateOverlay(NodeName node, SwarmId swarm, SwarmNetwork.Overlay network)
      implements SwarmStep {
    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.on(StepLock.Kind.NETWORK, network.name()));
    }

    @Override
    public String action() {
      return "create network " + network.name();
    }

    @Override
    public void predict(PredictedState state) {
      state.updateSwarm(current -> current.withNetwork(network));
    }
  }

  /** Creates a macvlan network's configuration on one node, with that node's IP range. */
  record CreateMacvlanRange(
      NodeName node,
      NetworkName network,
      Subnet subnet,
      IpAddress gateway,
      InterfaceName parent,
      Subnet range)
      implements SwarmStep {
    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.on(StepLock.Kind.RANGE, network));
    }

    @Override
    public String action() {
      return "configure network " + network + " with IP range " + range;
    }

    @Override
    public void predict(PredictedState state) {
      var config = new MacvlanNodeConfig(network, subnet, gateway, parent, range);
      state.update(
          node,
          status ->
              status.withNetworks(
                  status.networks().map(all -> SortedCopies.with(all, network, config))));
    }
  }

  record CreateMacvlan(NodeName node, SwarmId swarm, SwarmNetwork.Macvlan network)
      implements SwarmStep {
    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.on(StepLock.Kind.NETWORK, network.name()));
    }

    @Override
    public String action() {
      return "create network " + network.name();
    }

    @Override
    public void predict(PredictedState state) {
      state.updateSwarm(current -> current.withNetwork(network));
    }
  }

  /**
   * Deploys a stack. The compose file can contain secrets, so it is sent as the step's payload.
   *
   * @param content the hash of the compose file
   * @param deferred the services that stay as they are, because they wait for their dependencies
   */
  record DeployStack(
      NodeName node,
      SwarmId swarm,
      StackName stack,
      ContentHash content,
      @StoredDefault("[]") SortedSet<ServiceName> deferred)
      implements SwarmStep {
    public DeployStack {
      deferred = SortedCopies.copy(deferred);
    }

    public DeployStack(NodeName node, SwarmId swarm, StackName stack, ContentHash content) {
      this(node, swarm, stack, content, new TreeSet<>());
    }

    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.on(StepLock.Kind.STACK, stack));
    }

    @Override
    public String action() {
      return "deploy stack " + stack;
    }

    @Override
    public void predict(PredictedState state) {
      TreeMap<ServiceName, ServiceStatus> services = new TreeMap<>();
      state
          .desiredServices(stack)
          .forEach((name, hash) ->
              services.put(
                  name, ServiceStatus.builder("(new)").content(Optional.of(hash)).build()));
      state.updateSwarm(current -> current.withStack(stack, new StackStatus(services)));
    }
  }

  /** Removes a stack at the operator's request. Its volumes are kept. */
  record RemoveStack(NodeName node, SwarmId swarm, StackName stack) implements SwarmStep {
    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.on(StepLock.Kind.STACK, stack));
    }

    @Override
    public String action() {
      return "remove stack " + stack;
    }

    @Override
    public void predict(PredictedState state) {
      state.updateSwarm(current -> current.withoutStack(stack));
    }
  }

  /** Replaces a service's tasks with a rolling update, if the service still has this version. */
  record ReplaceTasks(
      NodeName node,
      SwarmId swarm,
      StackName stack,
      ServiceName service,
      long version,
      @StoredDefault("false") boolean spreads)
      implements SwarmStep {
    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.on(StepLock.Kind.STACK, stack));
    }

    @Override
    public String action() {
      return "move the tasks of service " + stack + "_" + service;
    }

    @Override
    public void predict(PredictedState state) {
      state.updateSwarm(this::moved);
    }

    private SwarmStatus moved(SwarmStatus current) {
      return current.withService(
          stack, service, it -> it.toBuilder().placement(Optional.empty()).build());
    }
  }

  /** Lets a service that was pinned to its local files run on any node. Its tasks keep running. */
  record UnpinService(NodeName node, SwarmId swarm, StackName stack, ServiceName service)
      implements SwarmStep {
    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.on(StepLock.Kind.STACK, stack));
    }

    @Override
    public String action() {
      return "allow service " + stack + "_" + service + " to run on any node";
    }

    @Override
    public void predict(PredictedState state) {
      state.updateSwarm(this::unpinned);
    }

    private SwarmStatus unpinned(SwarmStatus current) {
      return current.withService(stack, service, it -> it.toBuilder().pinnedTo(List.of()).build());
    }
  }

  private static SwarmNode newNode(NodeName node, IpAddress address, SwarmRole role) {
    SwarmNodeId id = new SwarmNodeId("(new node " + node + ")");
    return new SwarmNode(
        id, node, address, role, Availability.ACTIVE, new TreeMap<>(), SwarmNode.State.READY, 1);
  }

  private static NodeStatus asManager(NodeStatus status, SwarmNodeId id, SwarmStatus swarm) {
    var manager = new SwarmMembership.Member(id, SwarmRole.MANAGER, Optional.of(swarm.id()));
    return status.withSwarm(Fact.known(manager)).withCluster(Fact.known(swarm));
  }

  private static NodeStatus asWorker(NodeStatus status, SwarmNodeId id) {
    return withoutSwarmView(
        status, new SwarmMembership.Member(id, SwarmRole.WORKER, Optional.empty()));
  }

  private static NodeStatus withoutSwarmView(NodeStatus status, SwarmMembership membership) {
    return status
        .withSwarm(Fact.known(membership))
        .withCluster(Fact.unknown("not a swarm manager"));
  }
}
