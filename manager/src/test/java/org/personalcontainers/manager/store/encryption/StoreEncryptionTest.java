package org.personalcontainers.manager.store.encryption;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.InMemoryRaftGroup;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.manager.store.encryption.StoreEncryption.EncryptionMarker;

/** Tests what is stored, what readers see, and that a leader needs the key. */
class StoreEncryptionTest {
  private static final MemberId ONE = member("pi1");
  private static final MemberId TWO = member("pi2");
  private static final DocumentName CLUSTER = new DocumentName("cluster");
  private static final DocumentName TOKEN = new DocumentName("secret/token");
  private static final DocumentContent VALUE = DocumentContent.of("{\"value\":\"plantedvalue\"}");

  @TempDir private Path directory;
  private final InMemoryRaftGroup group = new InMemoryRaftGroup();
  private final DocumentStore raw = group.bootstrap(ONE, address("pi1"));

  private static MemberId member(String node) {
    return new MemberId(new NodeName(node), "0123456789abcdef");
  }

  private static MemberAddress address(String node) {
    return new MemberAddress(node, 7673);
  }

  private EncryptionKeyring keyring(String node) throws IOException {
    return EncryptionKeyring.load(directory.resolve(node + ".json"));
  }

  private static DocumentWrite put(DocumentName name, DocumentContent content) {
    return new DocumentWrite.Put(name, DocumentWrite.ABSENT, content);
  }

  private StoreEncryption bootstrap() throws IOException {
    StoreEncryption encryption = new StoreEncryption(raw, keyring("pi1"));
    assertInstanceOf(
        StoreResult.Committed.class,
        encryption.store().commit(1, List.of(put(CLUSTER, VALUE), put(TOKEN, VALUE))));
    return encryption;
  }

  private static boolean containsPlaintext(StoredDocument document) {
    return new String(document.content().bytes(), StandardCharsets.ISO_8859_1).contains("planted");
  }

  private static Optional<DocumentContent> read(DocumentStore store, DocumentName name) {
    return store.get(name).map(StoredDocument::content);
  }

  @Test
  void encryptsSecretsFromFirstCommit() throws IOException {
    StoreEncryption encryption = bootstrap();
    assertFalse(raw.get(TOKEN).filter(StoreEncryptionTest::containsPlaintext).isPresent());
    assertEquals(Optional.of(VALUE), read(raw, CLUSTER), "other documents stay in plaintext");
    assertEquals(Optional.of(VALUE), read(encryption.store(), TOKEN));
    assertEquals(1, encryption.keys().size());
  }

  @Test
  void managerWithoutKeyIsNotLeaderUntilItGetsKey() throws IOException {
    StoreEncryption first = bootstrap();
    StoreEncryption second = new StoreEncryption(group.open(TWO), keyring("pi2"));
    DocumentStore store = second.store();
    raw.add(TWO, address("pi2"));
    group.elect(TWO);
    assertEquals(first.keys().getFirst().id(), second.missing().orElseThrow());
    assertInstanceOf(RaftRole.NoLeader.class, store.role());
    assertEquals(
        new StoreResult.NotLeader(Optional.empty()), store.commit(2, List.of(put(CLUSTER, VALUE))));
    AtomicInteger notifications = new AtomicInteger();
    store.onChange(notifications::incrementAndGet);
    second.addKeys(first.keys());
    assertEquals(1, notifications.get());
    assertEquals(new RaftRole.Leader(2), store.role());
    assertEquals(Optional.of(VALUE), read(store, TOKEN));
    store.close();
    second.addKeys(List.of(DataEncryptionKey.generate(new SecureRandom())));
    assertEquals(1, notifications.get(), "a closed store must not notify its listeners");
  }

  @Test
  void unreadableMarkerCountsAsMissingKey() throws IOException {
    StoreEncryption encryption = bootstrap();
    StoredDocument marker = raw.get(EncryptionMarker.NAME).orElseThrow();
    raw.commit(
        1,
        List.of(
            new DocumentWrite.Put(
                EncryptionMarker.NAME, marker.revision(), DocumentContent.of("{\"lock\":1}"))));
    assertTrue(encryption.missing().isPresent());
    assertInstanceOf(RaftRole.NoLeader.class, encryption.store().role());
  }

  /** A document that appeared absent might be created again. */
  @Test
  void undecryptableDocumentStillExists() throws IOException {
    bootstrap();
    DocumentStore other = new StoreEncryption(raw, keyring("pi2")).store();
    assertTrue(other.get(TOKEN).isPresent());
    assertNotEquals(Optional.of(VALUE), read(other, TOKEN));
  }

  @Test
  void doesNotDecryptDocumentCopiedToOtherName() throws IOException {
    StoreEncryption encryption = bootstrap();
    DocumentContent stolen = raw.get(TOKEN).orElseThrow().content();
    DocumentName other = new DocumentName("secret/other");
    raw.commit(1, List.of(put(other, stolen)));
    assertEquals(Optional.of(stolen), read(encryption.store(), other));
  }

  /** Anyone who can read the verifier can forge a proof. */
  @Test
  void encryptsEnrollment() throws IOException {
    StoreEncryption encryption = bootstrap();
    DocumentName enrollment = new DocumentName("user/anna");
    encryption.store().commit(1, List.of(put(enrollment, VALUE)));
    assertFalse(raw.get(enrollment).filter(StoreEncryptionTest::containsPlaintext).isPresent());
    assertEquals(Optional.of(VALUE), read(encryption.store(), enrollment));
  }
}
