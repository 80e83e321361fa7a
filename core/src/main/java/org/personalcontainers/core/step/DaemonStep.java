package org.personalcontainers.core.step;

import static org.personalcontainers.core.step.SwarmPredictions.asManager;
import static org.personalcontainers.core.step.SwarmPredictions.asWorker;
import static org.personalcontainers.core.step.SwarmPredictions.newNode;
import static org.personalcontainers.core.step.SwarmPredictions.withoutSwarmView;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.Subnet;

/** A step that changes the node's Docker daemon or its swarm membership. */
public sealed interface DaemonStep extends SwarmStep {
  @Override
  default Set<StepLock> locks() {
    return Set.of(StepLock.of(StepLock.Kind.DOCKER));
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
}
