package org.personalcontainers.manager.store.encryption;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;

/**
 * Encrypts one document with AES-256-GCM. A header holds the key id. The header and the document
 * name are authenticated, so a ciphertext cannot be decrypted under another name.
 */
final class DocumentCipher {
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
    cipher.init(
        mode,
        new SecretKeySpec(key.bytes(), "AES"),
        new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce));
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
