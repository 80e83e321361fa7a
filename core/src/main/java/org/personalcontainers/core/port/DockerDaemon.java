package org.personalcontainers.core.port;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.image.RegistryCredential;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MacvlanNodeConfig;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNetwork;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.Subnet;

/**
 * A node's Docker daemon. Every call blocks for a bounded time. Daemon failures are reported in the
 * result and never thrown. Operations are idempotent and return Done if there is nothing to do.
 */
public interface DockerDaemon {
  Fact<SwarmMembership> membership();

  /** Returns the engine version from the last response to {@link #membership}. Does not block. */
  Optional<String> version();

  /**
   * Returns the swarm status. It is known only on a swarm manager, and only while the swarm has a
   * leader.
   */
  Fact<SwarmStatus> cluster();

  /** Returns this node's macvlan configurations. */
  Fact<SortedMap<NetworkName, MacvlanNodeConfig>> ranges();

  /**
   * Returns a join token. It is known only if {@link #cluster} is known and has the given ID,
   * because a token is valid for whichever swarm this manager is currently in.
   */
  Fact<JoinToken> joinToken(SwarmId swarm, SwarmRole role);

  /**
   * Creates a swarm. Networks without a subnet get one from the pool. Rejected if the node is in a
   * swarm or is joining one.
   */
  DaemonResult init(IpAddress advertise, Subnet pool);

  /**
   * Joins a swarm. Returns Done once Docker reports that the node is a member, or Indeterminate on
   * timeout, in which case Docker keeps trying. Rejected if the node is in a swarm or is joining
   * one.
   */
  DaemonResult join(IpAddress advertise, IpAddress remote, JoinToken token);

  /**
   * Makes this swarm manager the only one, if its swarm has no leader. Rejected if the node is not
   * a swarm manager.
   */
  DaemonResult forceNewCluster(IpAddress advertise);

  /** Leaves the swarm by force. */
  DaemonResult leave();

  /**
   * Aborts an incomplete swarm join or init. Rejected if the join has completed in the meantime and
   * made this node a manager.
   */
  DaemonResult abortJoin();

  /**
   * Restarts the daemon. Returns Busy while the clock is still wrong, because a restart would not
   * help.
   */
  DaemonResult restart();

  DaemonResult setHeartbeat(Duration heartbeat, long version);

  /** Updates a swarm node. Rejected if this would demote the last manager. */
  DaemonResult update(SwarmNodeId member, SwarmNodeUpdate change, long version);

  /**
   * Replaces the labels of a swarm node. Returns Outdated if the node is gone, or if its current
   * labels equal neither {@code expected} nor {@code labels}.
   */
  DaemonResult relabel(
      SwarmNodeId member,
      SortedMap<LabelName, String> expected,
      SortedMap<LabelName, String> labels);

  /**
   * Removes a worker that is down or drained. Tasks on a drained node that is still up get a few
   * seconds to stop.
   */
  DaemonResult remove(SwarmNodeId member);

  /** Creates the network. Rejected if a different network has the same name. */
  DaemonResult createRange(MacvlanNodeConfig range);

  /** Creates the network. Rejected if a different network has the same name. */
  DaemonResult create(SwarmNetwork network);

  /**
   * Returns the stack with the given services pinned to the node that holds their local data. That
   * is the node on which a service runs or to which it is already pinned; for a new service it is
   * the oldest active manager. Running services are pinned immediately. Services that run on
   * several nodes, or that have placement constraints other than a role, are not changed.
   */
  Fact<RenderedStack> pinToLocalData(
      StackName name, RenderedStack stack, Set<ServiceName> services);

  /**
   * Deploys or updates a stack and stores the objects that it needs. Returns Done once the swarm
   * has accepted it; {@link #cluster} shows whether it starts. Rejected if the compose file is
   * invalid or refers to an object that does not exist.
   *
   * @param registries each service gets the credential for the registry of its image
   * @param deferred the services that are neither created nor updated
   */
  DaemonResult deploy(
      StackName name,
      RenderedStack stack,
      List<RegistryCredential> registries,
      Set<ServiceName> deferred);

  default DaemonResult deploy(StackName name, RenderedStack stack) {
    return deploy(name, stack, List.of(), Set.of());
  }

  /** Removes a stack, except for its volumes. */
  DaemonResult remove(StackName name);

  /** Removes the constraint that {@link #pinToLocalData} added to a service. No task restarts. */
  DaemonResult unpin(StackName stack, ServiceName service);

  /** Like {@code docker service update --force}. Outdated if the service has another version. */
  DaemonResult replaceTasks(StackName stack, ServiceName service, long version, boolean spreads);
}
