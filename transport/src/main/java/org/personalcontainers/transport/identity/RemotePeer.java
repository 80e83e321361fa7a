package org.personalcontainers.transport.identity;

import java.security.PublicKey;

/** The verified identity of the other end of a connection. */
public sealed interface RemotePeer {

  /**
   * A peer on a Unix socket, as reported by the kernel when it connected.
   *
   * @param group its primary group; see {@link UnixGroups} for supplementary groups
   */
  record LocalUser(String user, String group) implements RemotePeer {}

  /** A peer with a valid certificate from the cluster CA. */
  record Certified(CertificateRole role, String name, KeyFingerprint fingerprint)
      implements RemotePeer {}

  /**
   * A peer that has a key but no valid cluster certificate.
   *
   * @param exporter a secret that only the two ends of this connection share
   */
  record Unauthenticated(PublicKey key, KeyFingerprint fingerprint, TlsChannelBinding exporter)
      implements RemotePeer {}

  /** A peer that presented no certificate. */
  record Anonymous() implements RemotePeer {}

  /** Excludes user and metrics certificates, which remain valid after their user is removed. */
  default boolean isNodeOrLocalUser() {
    return this instanceof LocalUser
        || (this instanceof Certified peer
            && (peer.role() == CertificateRole.MANAGER || peer.role() == CertificateRole.AGENT));
  }

  /** Describes the peer for use in messages. */
  default String describe() {
    return switch (this) {
      case LocalUser user -> "local user " + user.user();
      case Certified member -> member.role().label() + " " + member.name();
      case Unauthenticated unauthenticated ->
          "an unauthenticated peer with key " + unauthenticated.fingerprint();
      case Anonymous anonymous -> "a peer without a certificate";
    };
  }
}
