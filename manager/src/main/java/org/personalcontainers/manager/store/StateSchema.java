package org.personalcontainers.manager.store;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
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

    /** The opposite of {@link #migrate}. It is applied to writes until the store is migrated. */
    default DocumentContent revert(StoredDocument document) {
      return document.content();
    }
  }

  /**
   * The content of the schema document.
   *
   * @param resumeAfter the last converted document while the migration to this version is running
   */
  public record StoredVersion(int version, Optional<DocumentName> resumeAfter) {
    static StoredVersion of(DocumentStore store) {
      return of(store.get(NAME));
    }

    public static StoredVersion of(Map<DocumentName, StoredDocument> documents) {
      return of(Optional.ofNullable(documents.get(NAME)));
    }

    private static StoredVersion of(Optional<StoredDocument> stored) {
      return stored
          .map(document -> CODEC.read(document.content().bytes()))
          .orElse(new StoredVersion(1, Optional.empty()));
    }

    private int versionOf(DocumentName name) {
      return resumeAfter.filter(last -> name.compareTo(last) > 0).isPresent()
          ? version - 1
          : version;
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

  /** Returns whether the documents are still stored in the format of an earlier version. */
  public boolean isNewerThan(Map<DocumentName, StoredDocument> documents) {
    return version() > StoredVersion.of(documents).version();
  }

  /** Converts a stored document to this version. */
  StoredDocument read(StoredDocument document, StoredVersion stored) {
    try {
      return convert(document, pending(document.name(), stored), Migration::migrate);
    } catch (RuntimeException e) {
      // It may be encrypted with a missing key. Its reader reports that, and the others keep
      // working.
      return document;
    }
  }

  /** Converts a write to the stored version. */
  DocumentWrite write(DocumentWrite write, StoredVersion stored) {
    if (!(write instanceof DocumentWrite.Put(var name, long revision, var content))) {
      return write;
    }
    StoredDocument document = new StoredDocument(name, revision, content);
    return new DocumentWrite.Put(
        name,
        revision,
        convert(document, pending(name, stored).reversed(), Migration::revert).content());
  }

  private List<Migration> pending(DocumentName name, StoredVersion stored) {
    return name.equals(NAME)
        ? List.of()
        : migrations.stream().skip(stored.versionOf(name) - 1L).toList();
  }

  private static StoredDocument convert(
      StoredDocument document,
      List<Migration> steps,
      BiFunction<Migration, StoredDocument, DocumentContent> direction) {
    StoredDocument result = document;
    for (Migration step : steps) {
      result = new StoredDocument(result.name(), result.revision(), direction.apply(step, result));
    }
    return result;
  }
}
