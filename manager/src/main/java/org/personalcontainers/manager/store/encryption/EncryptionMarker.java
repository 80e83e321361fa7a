package org.personalcontainers.manager.store.encryption;

import java.util.Optional;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;

/**
 * Names the store's encryption key. It is written with the first commit.
 *
 * @param key the key for new writes
 */
public record EncryptionMarker(EncryptionKeyId key) {
  static final DocumentName NAME = new DocumentName("vault");
  private static final JsonCodec<EncryptionMarker> CODEC = JsonCodec.stored(EncryptionMarker.class);

  static EncryptionMarker of(DataEncryptionKey key) {
    return new EncryptionMarker(key.id());
  }

  /** Returns empty before the first commit. */
  static Optional<EncryptionMarker> find(DocumentStore store) {
    return store.get(NAME).map(EncryptionMarker::read);
  }

  /**
   * A marker that cannot be decoded, such as one from a later version, counts as naming an unknown
   * key.
   */
  private static EncryptionMarker read(StoredDocument document) {
    try {
      return CODEC.read(document.content().bytes());
    } catch (DecodeException e) {
      return new EncryptionMarker(EncryptionKeyId.UNKNOWN);
    }
  }

  DocumentWrite write() {
    return new DocumentWrite.Put(NAME, DocumentWrite.ABSENT, DocumentContent.of(CODEC.write(this)));
  }
}
