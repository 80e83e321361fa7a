package org.personalcontainers.core.step;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.status.MacvlanNodeConfig;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmNetwork;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.InterfaceName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.StoredDefault;
import org.personalcontainers.core.value.Subnet;

/**
 * Steps that change the swarm. A step that affects another swarm node names the swarm manager that
 * executes it.
 */
public sealed interface SwarmStep extends NodeStep
    permits DaemonStep,
        MemberStep,
        SwarmStep.SetHeartbeat,
        SwarmStep.CreateOverlay,
        SwarmStep.CreateMacvlanRange,
        SwarmStep.CreateMacvlan,
        SwarmStep.DeployStack,
        SwarmStep.RemoveStack,
        SwarmStep.ReplaceTasks,
        SwarmStep.UnpinService {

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
}
