package org.personalcontainers.manager.cluster.peer;

import java.util.List;
import org.personalcontainers.manager.cluster.peer.jgroups.PeerAddress;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.RevokedKeys;

/**
 * This manager's address and identity in the peer group, and the addresses of its peers.
 *
 * @param tls a new instance whenever the identity changes
 * @param revokedKeys the keys to reject; when they change, the manager rejoins so that all peers
 *     authenticate again
 */
public record PeerConfig(
    PeerAddress own, List<PeerAddress> others, ClusterTls tls, RevokedKeys revokedKeys) {
  public PeerConfig {
    others = List.copyOf(others);
  }

  /** Returns whether a manager that joined with the other configuration can stay connected. */
  @SuppressWarnings("ReferenceEquality") // Each identity has exactly one TLS configuration.
  boolean canKeepConnection(PeerConfig other) {
    return own.equals(other.own) && tls == other.tls && revokedKeys.equals(other.revokedKeys);
  }
}
