package org.personalcontainers.manager.cluster.membership;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.cluster.join.RevocationList;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.StoredDocument;

/**
 * Records which manager was invited with which key. A record is written before the invitation is
 * sent and deleted before the member is removed. A manager that has a store but no record is a
 * former member or candidate, and never rejoins with that key.
 */
record InvitedManagers(DocumentStore store) {
  private static final String PREFIX = "invited";

  static DocumentName name(NodeName node) {
    return DocumentName.of(PREFIX, node);
  }

  private Optional<StoredDocument> document(NodeName node) {
    return store.get(name(node));
  }

  boolean contains(MemberId member) {
    return document(member.node())
        .filter(document -> document.content().text().equals(member.toString()))
        .isPresent();
  }

  DocumentWrite recordWrite(MemberId member) {
    long revision =
        document(member.node()).map(StoredDocument::revision).orElse(DocumentWrite.ABSENT);
    return new DocumentWrite.Put(
        name(member.node()), revision, DocumentContent.of(member.toString()));
  }

  /**
   * Returns whether the manager's key came from a cloned disk: another manager uses it, or it is
   * revoked.
   */
  boolean hasClonedKey(ManagerStatus manager) {
    return isKeyShared(manager.member())
        || RevocationList.of(store.all()).contains(manager.key().fingerprint());
  }

  private boolean isKeyShared(MemberId member) {
    return Stream.concat(store.members().keySet().stream(), all())
        .filter(other -> !other.equals(member))
        .anyMatch(other -> other.fingerprint().equals(member.fingerprint()));
  }

  Stream<MemberId> all() {
    return all(store.all());
  }

  static Stream<MemberId> all(SortedMap<DocumentName, StoredDocument> documents) {
    return documents.values().stream()
        .filter(document -> document.name().value().startsWith(PREFIX + "/"))
        .map(document -> MemberId.parse(document.content().text()));
  }

  /**
   * Returns the writes to commit before a member or candidate is removed. They revoke its key,
   * unless another manager uses the same key.
   */
  List<DocumentWrite> removalWrites(MemberId member) {
    List<DocumentWrite> writes = new ArrayList<>();
    if (!isKeyShared(member)) {
      writes.add(RevocationList.with(store.all(), member.fingerprint()));
    }
    deletion(member).ifPresent(writes::add);
    return writes;
  }

  private Optional<DocumentWrite> deletion(MemberId member) {
    return document(member.node())
        .filter(document -> contains(member))
        .map(StoredDocument::deletion);
  }
}
