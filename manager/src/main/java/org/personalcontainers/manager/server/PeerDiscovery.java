package org.personalcontainers.manager.server;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.cluster.peer.PeerConfig;
import org.personalcontainers.manager.cluster.peer.jgroups.JGroupsPeerGroup;
import org.personalcontainers.manager.cluster.peer.jgroups.PeerAddress;
import org.personalcontainers.manager.cluster.peer.jgroups.PeerGroup;
import org.personalcontainers.manager.cluster.peer.jgroups.PeerListener;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterTls;

/**
 * Derives the peer group's addresses from the Raft members' addresses.
 *
 * @param port the peer port, which is the same on every node
 */
record PeerDiscovery(int port) {
  /** Returns empty if this manager is not a certified member yet, or is the only one. */
  Optional<PeerConfig> config(
      ManagerIdentity identity, SortedMap<MemberId, MemberAddress> members) {
    ClusterTls tls = identity.tls();
    Optional<MemberAddress> own = Optional.ofNullable(members.get(identity.member()));
    if (own.isEmpty() || members.size() < 2 || identity.identity().member().isEmpty()) {
      return Optional.empty();
    }
    List<PeerAddress> others = new ArrayList<>();
    members.forEach((member, address) -> {
      if (!member.equals(identity.member())) {
        others.add(peerAddress(address));
      }
    });
    return Optional.of(new PeerConfig(peerAddress(own.get()), others, tls, identity.revokedKeys()));
  }

  /** The host is an IP literal, so no DNS lookup is needed. */
  private PeerAddress peerAddress(MemberAddress address) {
    return new PeerAddress(InetAddress.ofLiteral(address.host()), port);
  }

  static PeerGroup join(NodeName node, PeerConfig config, PeerListener listener)
      throws IOException {
    return JGroupsPeerGroup.join(
        node,
        config.own(),
        config.others(),
        config.tls().context(Set.of(CertificateRole.MANAGER)),
        listener);
  }
}
