package org.personalcontainers.manager.store.history;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.personalcontainers.core.api.control.RevisionList;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;

/**
 * Stores each revision of cluster.yml as it was written, including comments. Each revision is one
 * document, written in the same commit as the cluster state. The oldest revisions are evicted.
 */
public record SpecHistory(SortedMap<DocumentName, StoredDocument> documents) {
  private static final String KIND = "history";
  private static final int MAX_REVISIONS = 100;
  private static final JsonCodec<RevisionList.Revision> CODEC =
      JsonCodec.stored(RevisionList.Revision.class);

  public Optional<RevisionList.Revision> find(long revision) {
    if (revision < 1) {
      return Optional.empty();
    }
    return Optional.ofNullable(documents.get(DocumentName.of(KIND, revision)))
        .map(SpecHistory::read);
  }

  private static RevisionList.Revision read(StoredDocument document) {
    return CODEC.read(document.content().bytes());
  }

  /** Returns the entries, newest first. */
  public List<RevisionList.Entry> entries() {
    return all()
        .map(RevisionList.Revision::entry)
        .sorted(Comparator.comparingLong(RevisionList.Entry::revision).reversed())
        .toList();
  }

  /** Returns the newest revision with exactly this text. */
  public Optional<RevisionList.Entry> findByText(String yaml) {
    return all()
        .filter(stored -> stored.yaml().equals(yaml))
        .map(RevisionList.Revision::entry)
        .max(Comparator.comparingLong(RevisionList.Entry::revision));
  }

  private Stream<RevisionList.Revision> all() {
    return documents.values().stream()
        .filter(document -> document.name().value().startsWith(KIND + "/"))
        .map(SpecHistory::read);
  }

  /**
   * Returns the current text as it was written, or prints the spec if the stored text does not
   * match it.
   */
  public String yaml(ClusterState state) {
    return find(state.ledger().revision())
        .map(RevisionList.Revision::yaml)
        .filter(yaml -> matchesSpec(yaml, state))
        .orElseGet(() -> ClusterYaml.print(state.spec()));
  }

  private static boolean matchesSpec(String yaml, ClusterState state) {
    return ClusterYaml.parse("cluster.yml", yaml)
            instanceof ClusterSpecResult.Valid(var spec, var origins)
        && spec.equals(state.spec());
  }

  /**
   * Returns the writes that add this text as the next revision, and the current revision if it is
   * missing. Two changes in one pass therefore write the same document, so the second waits for the
   * next pass and then builds on the first one's text.
   */
  public List<DocumentWrite> writes(ClusterState state, RevisionList.Entry next, String yaml) {
    List<DocumentWrite> writes = new ArrayList<>();
    if (find(state.ledger().revision()).isEmpty()) {
      writes.add(put(initialRevision(state, next.at())));
    }
    writes.add(put(new RevisionList.Revision(next, yaml, LineDiff.of(yaml(state), yaml))));
    oldest(next.revision()).map(StoredDocument::deletion).ifPresent(writes::add);
    return writes;
  }

  /** Creates the missing entry for a revision that bootstrap stored without a text. */
  private static RevisionList.Revision initialRevision(ClusterState state, Instant at) {
    RevisionList.Entry entry =
        new RevisionList.Entry(state.ledger().revision(), at, "bootstrap", "initial revision");
    return new RevisionList.Revision(entry, ClusterYaml.print(state.spec()), "");
  }

  private static DocumentWrite put(RevisionList.Revision stored) {
    DocumentName name = DocumentName.of(KIND, stored.entry().revision());
    return new DocumentWrite.Put(
        name, DocumentWrite.ABSENT, DocumentContent.of(CODEC.write(stored)));
  }

  private Optional<StoredDocument> oldest(long next) {
    return next <= MAX_REVISIONS
        ? Optional.empty()
        : Optional.ofNullable(documents.get(DocumentName.of(KIND, next - MAX_REVISIONS)));
  }
}
