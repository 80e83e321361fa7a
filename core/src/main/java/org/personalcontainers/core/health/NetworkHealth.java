package org.personalcontainers.core.health;

import java.util.List;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StoredDefault;

/**
 * The health of the connections from a node to the other nodes.
 *
 * @param answersUdpProbes if false, failed UDP probes of this node prove nothing
 * @param peers the nodes that were probed recently; a single failure is omitted
 */
public record NetworkHealth(boolean answersUdpProbes, List<Peer> peers) {
  public NetworkHealth {
    peers = List.copyOf(peers);
  }

  /**
   * The result of the probes of another node.
   *
   * @param blocked the ports that failed repeatedly while other ports answered
   * @param agentResponds whether its agent answered a UDP probe; the kernel answers TCP probes
   * @param otherAddresses where the machine of an unreachable node answers instead
   */
  public record Peer(
      NodeName node,
      Reachability reachability,
      List<ClusterPort> blocked,
      boolean agentResponds,
      @StoredDefault("[]") List<IpAddress> otherAddresses) {
    public Peer {
      blocked = List.copyOf(blocked);
      otherAddresses = List.copyOf(otherAddresses);
    }

    public Peer(
        NodeName node,
        Reachability reachability,
        List<ClusterPort> blocked,
        boolean agentResponds) {
      this(node, reachability, blocked, agentResponds, List.of());
    }

    public Peer withOtherAddresses(List<IpAddress> addresses) {
      return new Peer(node, reachability, blocked, agentResponds, addresses);
    }
  }

  /** Which directions work. */
  public enum Reachability {
    /** At least one port of the peer answers. */
    REACHABLE,
    /** No port of the peer answers, but its own probes arrive. */
    INBOUND_ONLY,
    UNREACHABLE
  }
}
