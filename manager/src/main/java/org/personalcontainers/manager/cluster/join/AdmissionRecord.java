package org.personalcontainers.manager.cluster.join;

import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.join.JoiningNode;
import org.personalcontainers.transport.join.NodePublicKey;
import org.personalcontainers.transport.join.Nonce;

/**
 * Records that a node was admitted, and the key that identifies it.
 *
 * @param by the operator, or "join" if a valid join key admitted it
 * @param claim the bootstrap claim, for the cluster's initial nodes
 */
public record AdmissionRecord(
    JoiningNode node, NodePublicKey key, String by, Instant at, Optional<Nonce> claim) {
  static final String KIND = "admission";
  private static final JsonCodec<AdmissionRecord> CODEC = JsonCodec.stored(AdmissionRecord.class);

  public static Optional<AdmissionRecord> of(
      SortedMap<DocumentName, StoredDocument> all, NodeName node) {
    return Optional.ofNullable(all.get(name(node))).map(AdmissionRecord::read);
  }

  static boolean isKeyUsedByOtherNode(
      SortedMap<DocumentName, StoredDocument> all, NodeName node, KeyFingerprint key) {
    return all.entrySet().stream()
        .filter(entry -> entry.getKey().value().startsWith(KIND + "/"))
        .filter(entry -> !entry.getKey().equals(name(node)))
        .anyMatch(entry -> read(entry.getValue()).key().fingerprint().equals(key));
  }

  static AdmissionRecord read(StoredDocument document) {
    return CODEC.read(document.content().bytes());
  }

  static DocumentName name(NodeName node) {
    return DocumentName.of(KIND, node);
  }

  DocumentWrite write() {
    return overwrite(DocumentWrite.ABSENT);
  }

  /** Overwrites the document at the given revision. */
  DocumentWrite overwrite(long revision) {
    return new DocumentWrite.Put(
        name(node.name()), revision, DocumentContent.of(CODEC.write(this)));
  }
}
