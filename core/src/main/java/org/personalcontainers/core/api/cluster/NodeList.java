package org.personalcontainers.core.api.cluster;

import java.util.List;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;

/** The nodes of the cluster and the nodes with a pending join request. */
public record NodeList(List<ClusterStatus.Node> nodes, List<PendingNode> pending) {
  public NodeList {
    nodes = List.copyOf(nodes);
    pending = List.copyOf(pending);
  }

  /**
   * A node that is waiting to be admitted.
   *
   * @param fingerprint the fingerprint of its public key, to compare with the one shown on the node
   * @param cause why it was not admitted automatically
   * @param reason the details, and the next step
   */
  public record PendingNode(
      NodeName name,
      IpAddress address,
      String fingerprint,
      Cause cause,
      String reason,
      long waitingSeconds) {}

  /** Why a node is pending. */
  public enum Cause {
    JOIN_KEY_EXPIRED,
    JOIN_KEY_EXHAUSTED,
    /** The node was removed or replaced and still uses its old key. */
    NODE_KEY_REVOKED,
    /** Another node has this name. */
    NAME_CONFLICT,
    /** The cluster could not add the node, for example because its address is in use. */
    REJECTED
  }
}
