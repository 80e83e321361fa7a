package org.personalcontainers.manager.control.reconciler;

import java.util.Optional;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;

/** Stores the cluster state as a single document, because its parts must change atomically. */
public final class ClusterStateDocument {
  public static final DocumentName NAME = new DocumentName("cluster");

  private static final JsonCodec<ClusterState> CODEC = JsonCodec.stored(ClusterState.class);

  private record Decoded(DocumentContent content, ClusterState state) {}

  /** The state grows with the cluster, and is read for each connection, step and request. */
  private static volatile Optional<Decoded> last = Optional.empty();

  private ClusterStateDocument() {}

  /**
   * Returns a write that replaces the given revision. {@link DocumentWrite#ABSENT} bootstraps a
   * cluster.
   */
  public static DocumentWrite write(ClusterState state, long expectedRevision) {
    return new DocumentWrite.Put(NAME, expectedRevision, DocumentContent.of(CODEC.write(state)));
  }

  /**
   * Decodes the state. Throws {@code DecodeException} if any part is unknown to this version,
   * because a partial state is not safe to use.
   */
  public static ClusterState read(StoredDocument document) {
    DocumentContent content = document.content();
    Decoded decoded =
        last.filter(it -> it.content().equals(content))
            .orElseGet(() -> new Decoded(content, CODEC.read(content.bytes())));
    last = Optional.of(decoded);
    return decoded.state();
  }

  /** Returns the state that this Raft member has applied, or empty before bootstrap. */
  public static Optional<ClusterState> of(DocumentStore store) {
    return store.get(NAME).map(ClusterStateDocument::read);
  }
}
