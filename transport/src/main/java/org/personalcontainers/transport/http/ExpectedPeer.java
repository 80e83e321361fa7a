package org.personalcontainers.transport.http;

import java.util.Optional;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.identity.RemotePeer;

/** The identity that a server must have before the client sends anything. */
public sealed interface ExpectedPeer {

  /** A specific cluster member. */
  record Member(CertificateRole role, String name) implements ExpectedPeer {}

  /** Any cluster member with this role. */
  record AnyOf(CertificateRole role) implements ExpectedPeer {}

  /** A peer with this key, such as a joining node that connected earlier. */
  record Key(KeyFingerprint fingerprint) implements ExpectedPeer {}

  /** Any peer with a key. A joining node does not know its peers yet. */
  record AnyKey() implements ExpectedPeer {}

  default boolean matches(RemotePeer peer) {
    return switch (this) {
      case Member(CertificateRole role, String name) ->
          peer instanceof RemotePeer.Certified member
              && member.role() == role
              && member.name().equals(name);
      case AnyOf(CertificateRole role) ->
          peer instanceof RemotePeer.Certified member && member.role() == role;
      case Key(KeyFingerprint fingerprint) -> fingerprint(peer).equals(Optional.of(fingerprint));
      case AnyKey any -> fingerprint(peer).isPresent();
    };
  }

  /** Describes the expected peer for use in messages. */
  default String describe() {
    return switch (this) {
      case Member(CertificateRole role, String name) -> role.label() + " " + name;
      case AnyOf(CertificateRole role) -> "any " + role.label() + " of this cluster";
      case Key(KeyFingerprint fingerprint) -> "a peer with key " + fingerprint;
      case AnyKey any -> "a peer with a certificate";
    };
  }

  private static Optional<KeyFingerprint> fingerprint(RemotePeer peer) {
    return switch (peer) {
      case RemotePeer.Certified member -> Optional.of(member.fingerprint());
      case RemotePeer.Unauthenticated unauthenticated -> Optional.of(unauthenticated.fingerprint());
      case RemotePeer.LocalUser _, RemotePeer.Anonymous _ -> Optional.empty();
    };
  }
}
