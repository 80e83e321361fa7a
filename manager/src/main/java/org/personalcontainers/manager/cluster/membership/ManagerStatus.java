package org.personalcontainers.manager.cluster.membership;

import java.util.Optional;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.encryption.EncryptionKeyring;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.join.NodePublicKey;

/**
 * The status that a running manager reports to the leader.
 *
 * @param port the port on which its store listens or will listen
 * @param group the Raft group of the store on its disk; empty if it has no store
 * @param encryptionKeys the encryption keys that it has
 */
public record ManagerStatus(
    NodeName node,
    NodePublicKey key,
    int port,
    Optional<String> group,
    EncryptionKeyring.KeyIds encryptionKeys) {

  /** Long enough to distinguish keys, and short enough to read. */
  static final int FINGERPRINT_LENGTH = 16;

  public MemberId member() {
    return member(node, key.fingerprint());
  }

  /** Returns the Raft member ID of a node with the given key. */
  public static MemberId member(NodeName node, KeyFingerprint key) {
    return new MemberId(node, key.value().substring(0, FINGERPRINT_LENGTH));
  }

  boolean hasAllKeys(EncryptionKeyring keyring) {
    return encryptionKeys.containsAll(keyring);
  }

  boolean isInGroup(String name) {
    return group.equals(Optional.of(name));
  }
}
