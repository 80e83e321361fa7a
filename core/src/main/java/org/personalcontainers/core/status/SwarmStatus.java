package org.personalcontainers.core.status;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;

/**
 * The swarm as reported by one swarm manager. Available only while that manager has a leader.
 *
 * @param asOf increases with every change to the swarm, so the higher of two values is the newer
 *     status
 * @param version the version that an update of the swarm settings must specify
 * @param stacks the deployed stacks
 */
public record SwarmStatus(
    SwarmId id,
    long asOf,
    Duration heartbeat,
    long version,
    SortedMap<SwarmNodeId, SwarmNode> nodes,
    SortedMap<NetworkName, SwarmNetwork> networks,
    Fact<SortedMap<StackName, StackStatus>> stacks) {
  public SwarmStatus {
    nodes = SortedCopies.copy(nodes);
    networks = SortedCopies.copy(networks);
    stacks = stacks.map(SortedCopies::copy);
  }

  /** Creates the status of a swarm without stacks. */
  public SwarmStatus(
      SwarmId id,
      long asOf,
      Duration heartbeat,
      long version,
      SortedMap<SwarmNodeId, SwarmNode> nodes,
      SortedMap<NetworkName, SwarmNetwork> networks) {
    this(id, asOf, heartbeat, version, nodes, networks, Fact.known(new TreeMap<>()));
  }

  public Optional<SwarmNode> node(SwarmNodeId nodeId) {
    return Optional.ofNullable(nodes.get(nodeId));
  }

  /** Returns the status after the node was added or updated. */
  public SwarmStatus withNode(SwarmNode node) {
    var updated = SortedCopies.with(nodes, node.id(), node);
    return new SwarmStatus(id, asOf + 1, heartbeat, version, updated, networks, stacks);
  }

  public SwarmStatus withoutNode(SwarmNodeId nodeId) {
    var updated = SortedCopies.without(nodes, nodeId);
    return new SwarmStatus(id, asOf + 1, heartbeat, version, updated, networks, stacks);
  }

  public SwarmStatus withNetwork(SwarmNetwork network) {
    var updated = SortedCopies.with(networks, network.name(), network);
    return new SwarmStatus(id, asOf + 1, heartbeat, version, nodes, updated, stacks);
  }

  public SwarmStatus withHeartbeat(Duration newHeartbeat) {
    return new SwarmStatus(id, asOf + 1, newHeartbeat, version + 1, nodes, networks, stacks);
  }

  public SwarmStatus withStacks(Fact<SortedMap<StackName, StackStatus>> newStacks) {
    return new SwarmStatus(id, asOf + 1, heartbeat, version, nodes, networks, newStacks);
  }

  public SwarmStatus withStack(StackName name, StackStatus stack) {
    return withStacks(stacks.map(known -> SortedCopies.with(known, name, stack)));
  }

  public SwarmStatus withService(
      StackName stack, ServiceName service, UnaryOperator<ServiceStatus> change) {
    Optional<StackStatus> found = stacks.ifKnown().map(all -> all.get(stack));
    if (found.isEmpty()) {
      return this;
    }
    var services = new TreeMap<>(found.get().services());
    services.computeIfPresent(service, (_, old) -> change.apply(old));
    return withStack(stack, new StackStatus(services));
  }

  public SwarmStatus withoutStack(StackName name) {
    return withStacks(stacks.map(known -> SortedCopies.without(known, name)));
  }
}
