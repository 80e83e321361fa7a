package org.personalcontainers.manager.monitoring.health;

import java.util.List;
import java.util.SortedMap;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;

/** The stored list of open findings. It is written only when a finding opens or closes. */
public record OpenFindingsRecord(List<Finding> findings) {
  private static final DocumentName NAME = new DocumentName("findings");
  private static final JsonCodec<OpenFindingsRecord> CODEC =
      JsonCodec.stored(OpenFindingsRecord.class);

  /** Limits the size of the document. */
  static final int MAX_FINDINGS = 200;

  public OpenFindingsRecord {
    findings = List.copyOf(findings);
  }

  /** Ignores a list with a code from a newer version. The checks find its problems again. */
  public static List<Finding> load(SortedMap<DocumentName, StoredDocument> documents) {
    StoredDocument document = documents.get(NAME);
    try {
      return document == null ? List.of() : CODEC.read(document.content().bytes()).findings();
    } catch (DecodeException e) {
      return List.of();
    }
  }

  public DocumentWrite write(SortedMap<DocumentName, StoredDocument> documents) {
    StoredDocument document = documents.get(NAME);
    return new DocumentWrite.Put(
        NAME,
        document == null ? DocumentWrite.ABSENT : document.revision(),
        DocumentContent.of(CODEC.write(this)));
  }
}
