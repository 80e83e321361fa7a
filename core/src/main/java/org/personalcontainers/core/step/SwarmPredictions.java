package org.personalcontainers.core.step;

import java.util.Optional;
import java.util.TreeMap;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;

/** The changes to a status from which swarm steps build their predictions. */
final class SwarmPredictions {
  private SwarmPredictions() {}

  static SwarmNode newNode(NodeName node, IpAddress address, SwarmRole role) {
    SwarmNodeId id = new SwarmNodeId("(new node " + node + ")");
    return new SwarmNode(
        id, node, address, role, Availability.ACTIVE, new TreeMap<>(), SwarmNode.State.READY, 1);
  }

  static NodeStatus asManager(NodeStatus status, SwarmNodeId id, SwarmStatus swarm) {
    var manager = new SwarmMembership.Member(id, SwarmRole.MANAGER, Optional.of(swarm.id()));
    return status.withSwarm(Fact.known(manager)).withCluster(Fact.known(swarm));
  }

  static NodeStatus asWorker(NodeStatus status, SwarmNodeId id) {
    return withoutSwarmView(
        status, new SwarmMembership.Member(id, SwarmRole.WORKER, Optional.empty()));
  }

  static NodeStatus withoutSwarmView(NodeStatus status, SwarmMembership membership) {
    return status
        .withSwarm(Fact.known(membership))
        .withCluster(Fact.unknown("not a swarm manager"));
  }
}
