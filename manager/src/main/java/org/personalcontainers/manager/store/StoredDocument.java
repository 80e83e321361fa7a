package org.personalcontainers.manager.store;

/**
 * The latest version of a document.
 *
 * @param revision the index of the commit that wrote it
 */
public record StoredDocument(DocumentName name, long revision, DocumentContent content) {
  /** Returns the write that deletes exactly this version. */
  public DocumentWrite.Delete deletion() {
    return new DocumentWrite.Delete(name, revision);
  }
}
