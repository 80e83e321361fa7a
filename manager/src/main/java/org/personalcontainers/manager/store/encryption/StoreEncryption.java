package org.personalcontainers.manager.store.encryption;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.FollowerProgress;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StoreResult;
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
          "source",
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

  /**
   * Encrypts one document with AES-256-GCM. A header holds the key id. The header and the document
   * name are authenticated, so a ciphertext cannot be decrypted under another name.
   */
  static final class DocumentCipher {
    private static final String PREFIX = "encrypted ";
    private static final int HEADER_BYTES = PREFIX.length() + EncryptionKeyId.LENGTH + 1;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;

    /** The number of bytes that encryption adds. */
    static final int OVERHEAD = HEADER_BYTES + NONCE_BYTES + TAG_BYTES;

    private static final Pattern HEADER_PATTERN = Pattern.compile("encrypted ([0-9a-f]{16})\n");
    private static final SecureRandom RANDOM = new SecureRandom();

    private DocumentCipher() {}

    /** Encrypts with a new random nonce. */
    static DocumentContent encrypt(
        DataEncryptionKey key, DocumentName name, DocumentContent plaintext) {
      byte[] nonce = new byte[NONCE_BYTES];
      RANDOM.nextBytes(nonce);
      byte[] header = header(key.id());
      try {
        byte[] ciphertext =
            cipher(Cipher.ENCRYPT_MODE, key, nonce, header, name).doFinal(plaintext.bytes());
        ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + NONCE_BYTES + ciphertext.length);
        return DocumentContent.of(bytes.put(header).put(nonce).put(ciphertext).array());
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException("AES-GCM is not available", e);
      }
    }

    private static byte[] header(EncryptionKeyId key) {
      return (PREFIX + key + "\n").getBytes(StandardCharsets.US_ASCII);
    }

    private static Cipher cipher(
        int mode, DataEncryptionKey key, byte[] nonce, byte[] header, DocumentName name)
        throws GeneralSecurityException {
      Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
      var spec = new SecretKeySpec(key.bytes(), "AES");
      cipher.init(mode, spec, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce));
      cipher.updateAAD(header);
      cipher.updateAAD(name.value().getBytes(StandardCharsets.US_ASCII));
      return cipher;
    }

    /** Returns the id of the key that encrypted the content, or empty for plaintext. */
    static Optional<EncryptionKeyId> keyOf(DocumentContent content) {
      if (content.size() < OVERHEAD) {
        return Optional.empty();
      }
      String header = new String(content.bytes(), 0, HEADER_BYTES, StandardCharsets.ISO_8859_1);
      Matcher matcher = HEADER_PATTERN.matcher(header);
      return matcher.matches()
          ? Optional.of(new EncryptionKeyId(matcher.group(1)))
          : Optional.empty();
    }

    /** Returns empty if the key or the document name is wrong, or the content was modified. */
    static Optional<DocumentContent> decrypt(
        DataEncryptionKey key, DocumentName name, DocumentContent content) {
      byte[] bytes = content.bytes();
      byte[] header = Arrays.copyOf(bytes, HEADER_BYTES);
      byte[] nonce = Arrays.copyOfRange(bytes, HEADER_BYTES, HEADER_BYTES + NONCE_BYTES);
      try {
        Cipher cipher = cipher(Cipher.DECRYPT_MODE, key, nonce, header, name);
        int from = HEADER_BYTES + NONCE_BYTES;
        return Optional.of(DocumentContent.of(cipher.doFinal(bytes, from, bytes.length - from)));
      } catch (AEADBadTagException e) {
        return Optional.empty();
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException("AES-GCM is not available", e);
      }
    }
  }

  /**
   * A store that encrypts confidential documents on write and decrypts them on read. A manager
   * without the key does not act as leader, even if it was elected.
   */
  private record EncryptedStore(StoreEncryption encryption, List<Runnable> listeners)
      implements DocumentStore {
    EncryptedStore(StoreEncryption encryption) {
      this(encryption, new CopyOnWriteArrayList<>());
    }

    private DocumentStore raw() {
      return encryption.raw();
    }

    @Override
    public RaftRole role() {
      RaftRole role = raw().role();
      return role instanceof RaftRole.Leader(long term) && encryption.missing().isPresent()
          ? new RaftRole.NoLeader(term)
          : role;
    }

    @Override
    public void onChange(Runnable listener) {
      raw().onChange(listener);
      listeners.add(listener);
      encryption.keyring().addListener(listener);
    }

    @Override
    public SortedMap<DocumentName, StoredDocument> all() {
      return encryption.documents();
    }

    @Override
    public StoreResult commit(long term, List<DocumentWrite> writes) {
      try {
        Optional<List<DocumentWrite>> encrypted = encryption.encrypt(writes);
        return encrypted.isPresent()
            ? raw().commit(term, encrypted.get())
            : new StoreResult.NotLeader(Optional.empty());
      } catch (IOException e) {
        return new StoreResult.Unknown("cannot save the encryption key: " + e.getMessage());
      }
    }

    @Override
    public StoreResult confirmLeadership(long term) {
      return raw().confirmLeadership(term);
    }

    @Override
    public SortedMap<MemberId, MemberAddress> members() {
      return raw().members();
    }

    @Override
    public SortedMap<MemberId, FollowerProgress> followers() {
      return raw().followers();
    }

    @Override
    public StoreResult add(MemberId member, MemberAddress address) {
      return raw().add(member, address);
    }

    @Override
    public StoreResult remove(MemberId member) {
      return raw().remove(member);
    }

    @Override
    public void close() {
      listeners.forEach(encryption.keyring()::removeListener);
      raw().close();
    }
  }

  /**
   * Names the store's encryption key. It is written with the first commit.
   *
   * @param key the key for new writes
   */
  public record EncryptionMarker(EncryptionKeyId key) {
    static final DocumentName NAME = new DocumentName("vault");
    private static final JsonCodec<EncryptionMarker> CODEC =
        JsonCodec.stored(EncryptionMarker.class);

    static EncryptionMarker of(DataEncryptionKey key) {
      return new EncryptionMarker(key.id());
    }

    /** Returns empty before the first commit. */
    static Optional<EncryptionMarker> find(DocumentStore store) {
      return store.get(NAME).map(EncryptionMarker::read);
    }

    /**
     * A marker that cannot be decoded, such as one from a later version, counts as naming an
     * unknown key.
     */
    private static EncryptionMarker read(StoredDocument document) {
      try {
        return CODEC.read(document.content().bytes());
      } catch (DecodeException e) {
        return new EncryptionMarker(EncryptionKeyId.UNKNOWN);
      }
    }

    DocumentWrite write() {
      return new DocumentWrite.Put(
          NAME, DocumentWrite.ABSENT, DocumentContent.of(CODEC.write(this)));
    }
  }
}
