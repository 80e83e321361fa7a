package org.personalcontainers.manager.store.encryption;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.encryption.StoreEncryption.DocumentCipher;

class DocumentCipherTest {
  private static final DocumentName TOKEN = new DocumentName("secret/token");
  private static final DocumentContent PLAINTEXT =
      DocumentContent.of("{\"value\":\"plantedvalue\"}");

  private final DataEncryptionKey key = DataEncryptionKey.generate(new SecureRandom());
  private final DocumentContent encrypted = DocumentCipher.encrypt(key, TOKEN, PLAINTEXT);

  @Test
  void decryptsWithSameKey() {
    assertEquals(Optional.of(PLAINTEXT), DocumentCipher.decrypt(key, TOKEN, encrypted));
    assertEquals(Optional.of(key.id()), DocumentCipher.keyOf(encrypted));
    assertEquals(PLAINTEXT.size() + DocumentCipher.OVERHEAD, encrypted.size());
  }

  @Test
  void ciphertextHidesContentAndDiffersEachTime() {
    String text = new String(encrypted.bytes(), StandardCharsets.ISO_8859_1);
    assertFalse(text.contains("planted"), text);
    assertNotEquals(encrypted, DocumentCipher.encrypt(key, TOKEN, PLAINTEXT));
  }

  @Test
  void rejectsOtherDocumentName() {
    assertEquals(
        Optional.empty(), DocumentCipher.decrypt(key, new DocumentName("secret/other"), encrypted));
  }

  @Test
  void rejectsOtherKey() {
    assertEquals(
        Optional.empty(),
        DocumentCipher.decrypt(DataEncryptionKey.generate(new SecureRandom()), TOKEN, encrypted));
  }

  @Test
  void detectsModificationOfAnyByte() {
    for (int i = 0; i < encrypted.size(); i++) {
      byte[] changed = encrypted.bytes();
      changed[i] ^= 1;
      assertEquals(
          Optional.empty(),
          DocumentCipher.decrypt(key, TOKEN, DocumentContent.of(changed)),
          "byte " + i);
    }
  }

  @Test
  void doesNotMistakePlaintextForCiphertext() {
    assertEquals(Optional.empty(), DocumentCipher.keyOf(PLAINTEXT));
    assertEquals(Optional.empty(), DocumentCipher.keyOf(DocumentContent.of("")));
    assertEquals(
        Optional.empty(), DocumentCipher.keyOf(DocumentContent.of("encrypted " + "x".repeat(200))));
  }

  @Test
  void keyIdIsHashAndKeyIsNeverPrinted() {
    assertEquals(key.id(), new DataEncryptionKey(key.value()).id());
    assertFalse(key.toString().contains(key.value()), key.toString());
    IllegalArgumentException invalid =
        assertThrows(IllegalArgumentException.class, () -> new DataEncryptionKey("cGxhbnRlZA=="));
    assertFalse(String.valueOf(invalid.getMessage()).contains("cGxh"));
  }
}
