package org.personalcontainers.manager.cluster.join;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.identity.RevokedKeys;

/**
 * The stored list of revoked keys, which belonged to removed or replaced nodes, or to the metrics
 * certificates of removed users.
 */
public final class RevocationList {
  private static final DocumentName NAME = new DocumentName("revoked-keys");
  private static final int PREFIX_LENGTH = 16;

  private RevocationList() {}

  public static RevokedKeys of(SortedMap<DocumentName, StoredDocument> all) {
    return Optional.ofNullable(all.get(NAME))
        .map(document -> RevokedKeys.parse(document.content().text()))
        .orElse(RevokedKeys.NONE);
  }

  /**
   * Returns the keys to reject. Current Raft members are exempt, because their votes still count
   * and their removal may stall or be undone.
   */
  public static RevokedKeys of(
      SortedMap<DocumentName, StoredDocument> all, Collection<MemberId> members) {
    Set<String> memberKeys =
        members.stream().map(MemberId::fingerprint).collect(Collectors.toUnmodifiableSet());
    return new RevokedKeys(
        of(all).keys().stream().filter(key -> !memberKeys.contains(key)).toList());
  }

  /**
   * Revokes a key. For a Raft member this takes effect when it leaves the group.
   *
   * @param revoked a prefix of the key's fingerprint
   */
  public static DocumentWrite with(SortedMap<DocumentName, StoredDocument> all, String revoked) {
    return write(all, of(all).with(prefixOf(revoked)));
  }

  /** Adds the keys as the oldest entries, so that they never displace the key of a node. */
  public static DocumentWrite withMetricsKeys(
      SortedMap<DocumentName, StoredDocument> all, List<KeyFingerprint> revoked) {
    return write(
        all,
        new RevokedKeys(revoked.stream().map(KeyFingerprint::shortened).toList()).with(of(all)));
  }

  /** Revokes one key and reinstates its replacement, which may have been revoked earlier. */
  static DocumentWrite replace(
      SortedMap<DocumentName, StoredDocument> all,
      KeyFingerprint revoked,
      KeyFingerprint admitted) {
    return write(all, of(all).with(prefixOf(revoked.value())).without(admitted));
  }

  /** Reinstates the key of a node that is admitted again. */
  static Optional<DocumentWrite> reinstate(
      SortedMap<DocumentName, StoredDocument> all, KeyFingerprint admitted) {
    RevokedKeys list = of(all);
    return list.contains(admitted)
        ? Optional.of(write(all, list.without(admitted)))
        : Optional.empty();
  }

  private static RevokedKeys prefixOf(String key) {
    return new RevokedKeys(List.of(key.substring(0, PREFIX_LENGTH)));
  }

  private static DocumentWrite write(
      SortedMap<DocumentName, StoredDocument> all, RevokedKeys list) {
    long revision = DocumentWrite.revisionIn(all, NAME);
    return new DocumentWrite.Put(NAME, revision, DocumentContent.of(list.toString()));
  }
}
