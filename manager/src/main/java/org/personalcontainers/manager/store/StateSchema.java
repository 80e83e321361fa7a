package org.personalcontainers.manager.store;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.json.JsonCodec;

/**
 * The format of the stored documents. Version 1 is the first format, and each migration adds one.
 */
public record StateSchema(List<Migration> migrations) {
  /** Only append to this list. See "Change stored state" in CONTRIBUTING.md. */
  public static final StateSchema CURRENT =
      new StateSchema(
          List.of(
              // 2: the ledger has operations and the storage TLS setting.
              StoredDocument::content));

  static final DocumentName NAME = new DocumentName("schema");
  private static final JsonCodec<StoredVersion> CODEC = JsonCodec.stored(StoredVersion.class);

  public StateSchema {
    migrations = List.copyOf(migrations);
  }

  /** Converts documents from one version to the next. It is applied once to every document. */
  @FunctionalInterface
  public interface Migration {
    /** Returns the new content, or the document's own content to leave it unchanged. */
    DocumentContent migrate(StoredDocument document);
  }

  /**
   * The content of the schema document.
   *
   * @param resumeAfter the last converted document while the migration to this version is running
   */
  public record StoredVersion(int version, Optional<DocumentName> resumeAfter) {
    static StoredVersion of(DocumentStore store) {
      return store
          .get(NAME)
          .map(document -> CODEC.read(document.content().bytes()))
          .orElse(new StoredVersion(1, Optional.empty()));
    }

    DocumentWrite write(DocumentStore store) {
      long revision = store.get(NAME).map(StoredDocument::revision).orElse(DocumentWrite.ABSENT);
      return new DocumentWrite.Put(NAME, revision, DocumentContent.of(CODEC.write(this)));
    }
  }

  public int version() {
    return migrations.size() + 1;
  }

  /** Returns whether a newer manager has migrated the store, or has started to. */
  public boolean isOlderThan(DocumentStore store) {
    return version() < StoredVersion.of(store).version();
  }
}
