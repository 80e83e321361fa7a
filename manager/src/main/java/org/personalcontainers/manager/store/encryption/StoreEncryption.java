package org.personalcontainers.manager.store.encryption;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;

/** Encryption at rest for one store. Thread-safe. */
public final class StoreEncryption implements EncryptionKeyHolder {
  /** The number of bytes that a document must leave free for encryption. */
  public static final int OVERHEAD = DocumentCipher.OVERHEAD;

  /**
   * The kinds of documents that are encrypted. The kind is the first segment of the name;
   * "authority" is the cluster CA, "key" is a join key, stacks contain variable values, and events
   * can quote them. All other documents stay in plaintext, for inspection and recovery.
   */
  private static final Set<String> ENCRYPTED_KINDS =
      Set.of(
          "authority",
          "key",
          "user",
          "events",
          "stack",
          "stack-file",
          "stack-passwords",
          "stack-pending",
          "catalogue",
          "backup",
          "secret",
          "registry",
          "certificate",
          "certificate-order",
          "ui-route",
          "acme-account");

  private final DocumentStore raw;
  private final EncryptionKeyring keyring;
  private final DecryptionCache cache;

  /**
   * Creates the encryption layer.
   *
   * @param raw the underlying store, which holds the ciphertext
   */
  public StoreEncryption(DocumentStore raw, EncryptionKeyring keyring) {
    this.raw = raw;
    this.keyring = keyring;
    this.cache = new DecryptionCache(keyring);
  }

  /** Returns a view of the store that encrypts and decrypts transparently. */
  public DocumentStore store() {
    return new EncryptedStore(this);
  }

  /** Returns whether a document with this name is encrypted on write. */
  public static boolean encrypts(DocumentName name) {
    return ENCRYPTED_KINDS.contains(name.value().split("/", 2)[0]);
  }

  /** Decrypts documents that were read from an export. */
  public static SortedMap<DocumentName, StoredDocument> decrypt(
      EncryptionKeyring keyring, SortedMap<DocumentName, StoredDocument> exported) {
    return new DecryptionCache(keyring).decrypted(exported);
  }

  /** Returns whether a document was not decrypted, because it is corrupt or its key is missing. */
  public static boolean isCiphertext(StoredDocument document) {
    return DocumentCipher.keyOf(document.content()).isPresent();
  }

  DocumentStore raw() {
    return raw;
  }

  public EncryptionKeyring keyring() {
    return keyring;
  }

  SortedMap<DocumentName, StoredDocument> documents() {
    return cache.decrypted(raw.all());
  }

  @Override
  public List<DataEncryptionKey> keys() {
    return keyring.all();
  }

  @Override
  public void addKeys(List<DataEncryptionKey> newKeys) throws IOException {
    keyring.add(newKeys);
  }

  @Override
  public void persist() throws IOException {
    keyring.persist();
  }

  @Override
  public Optional<EncryptionKeyId> missing() {
    return EncryptionMarker.find(raw)
        .map(EncryptionMarker::key)
        .filter(key -> keyring.find(key).isEmpty());
  }

  /**
   * Encrypts the confidential writes. The first commit also generates the store's key. Returns
   * empty if this manager does not have the key.
   *
   * @throws IOException if a new key cannot be saved
   */
  Optional<List<DocumentWrite>> encrypt(List<DocumentWrite> writes) throws IOException {
    Optional<EncryptionMarker> marker = EncryptionMarker.find(raw);
    if (marker.isPresent()) {
      return keyring.find(marker.get().key()).map(key -> encrypt(key, writes));
    }
    return Optional.of(writes.isEmpty() ? writes : initialWrites(keyring.generate(), writes));
  }

  private static List<DocumentWrite> initialWrites(
      DataEncryptionKey key, List<DocumentWrite> writes) {
    List<DocumentWrite> all = new ArrayList<>(encrypt(key, writes));
    all.add(EncryptionMarker.of(key).write());
    return all;
  }

  private static List<DocumentWrite> encrypt(DataEncryptionKey key, List<DocumentWrite> writes) {
    return writes.stream().map(write -> encrypt(key, write)).toList();
  }

  private static DocumentWrite encrypt(DataEncryptionKey key, DocumentWrite write) {
    return write instanceof DocumentWrite.Put(var name, long revision, var content)
            && encrypts(name)
        ? new DocumentWrite.Put(name, revision, DocumentCipher.encrypt(key, name, content))
        : write;
  }

  /**
   * Decrypts documents and caches each one until it changes. Hides the encryption marker. A
   * document that cannot be decrypted is returned as it is, because treating it as absent would be
   * worse.
   */
  private static final class DecryptionCache {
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
        SortedMap<DocumentName, StoredDocument> one,
        SortedMap<DocumentName, StoredDocument> other) {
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
}
