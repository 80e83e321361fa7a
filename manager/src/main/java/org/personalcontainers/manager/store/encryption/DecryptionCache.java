package org.personalcontainers.manager.store.encryption;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.StoredDocument;

/**
 * Decrypts documents and caches each one until it changes. Hides the encryption marker. A document
 * that cannot be decrypted is returned as it is, because treating it as absent would be worse.
 */
final class DecryptionCache {
  private final EncryptionKeyring keyring;
  private volatile State last = new State(new TreeMap<>(), new TreeMap<>(), 0);

  /**
   * The cached result.
   *
   * @param encrypted the documents as stored
   * @param keyCount the number of keys that were available
   */
  private record State(
      SortedMap<DocumentName, StoredDocument> encrypted,
      SortedMap<DocumentName, StoredDocument> decrypted,
      int keyCount) {}

  DecryptionCache(EncryptionKeyring keyring) {
    this.keyring = keyring;
  }

  SortedMap<DocumentName, StoredDocument> decrypted(
      SortedMap<DocumentName, StoredDocument> encrypted) {
    State before = last;
    int keyCount = keyring.all().size();
    if (isSame(before.encrypted(), encrypted) && before.keyCount() == keyCount) {
      return before.decrypted();
    }
    SortedMap<DocumentName, StoredDocument> decrypted = new TreeMap<>();
    encrypted.forEach(
        (name, document) -> decrypted.put(name, decrypted(before, document, keyCount)));
    decrypted.remove(EncryptionMarker.NAME);
    State now = new State(encrypted, Collections.unmodifiableSortedMap(decrypted), keyCount);
    last = now;
    return now.decrypted();
  }

  /** The store returns the same map instance until the next write. */
  @SuppressWarnings("ReferenceEquality")
  private static boolean isSame(
      SortedMap<DocumentName, StoredDocument> one, SortedMap<DocumentName, StoredDocument> other) {
    return one == other;
  }

  private StoredDocument decrypted(State before, StoredDocument document, int keyCount) {
    boolean unchanged =
        before.keyCount() == keyCount && document.equals(before.encrypted().get(document.name()));
    return unchanged
        ? Optional.ofNullable(before.decrypted().get(document.name())).orElse(document)
        : decrypt(document);
  }

  private StoredDocument decrypt(StoredDocument document) {
    return DocumentCipher.keyOf(document.content())
        .flatMap(keyring::find)
        .flatMap(key -> DocumentCipher.decrypt(key, document.name(), document.content()))
        .map(plaintext -> new StoredDocument(document.name(), document.revision(), plaintext))
        .orElse(document);
  }
}
