package org.personalcontainers.manager.store;

import java.util.Map;

/** A change to one document, conditional on the revision that the writer read. */
public sealed interface DocumentWrite {
  /** The revision of a document that does not exist. */
  long ABSENT = 0;

  DocumentName name();

  long expectedRevision();

  /** Returns the revision that a write of the named document must expect. */
  static long revisionIn(Map<DocumentName, StoredDocument> documents, DocumentName name) {
    StoredDocument document = documents.get(name);
    return document == null ? ABSENT : document.revision();
  }

  record Put(DocumentName name, long expectedRevision, DocumentContent content)
      implements DocumentWrite {
    public Put {
      checkRevision(expectedRevision, ABSENT);
    }
  }

  record Delete(DocumentName name, long expectedRevision) implements DocumentWrite {
    public Delete {
      checkRevision(expectedRevision, ABSENT + 1);
    }
  }

  private static void checkRevision(long revision, long min) {
    if (revision < min) {
      throw new IllegalArgumentException("invalid revision " + revision);
    }
  }
}
