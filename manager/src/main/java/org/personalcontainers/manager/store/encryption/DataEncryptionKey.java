package org.personalcontainers.manager.store.encryption;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.random.RandomGenerator;
import org.personalcontainers.core.compose.ContentHash;

/**
 * A key that encrypts documents. Its id is its hash, so a corrupted key has a different id and is
 * never used.
 *
 * @param value the key in base64
 */
public record DataEncryptionKey(String value) {
  static final int BYTES = 32;

  public DataEncryptionKey {
    if (decoded(value).length != BYTES) {
      throw new IllegalArgumentException(
          "an encryption key must be " + BYTES + " bytes, encoded in base64");
    }
  }

  /** Generates a key. The generator must be cryptographically secure. */
  static DataEncryptionKey generate(RandomGenerator random) {
    byte[] bytes = new byte[BYTES];
    random.nextBytes(bytes);
    return new DataEncryptionKey(Base64.getEncoder().encodeToString(bytes));
  }

  /** Discards the decoder's error, which could reveal part of the key. */
  private static byte[] decoded(String value) {
    try {
      return Base64.getDecoder().decode(value);
    } catch (IllegalArgumentException e) {
      return new byte[0];
    }
  }

  byte[] bytes() {
    return decoded(value);
  }

  public EncryptionKeyId id() {
    byte[] input = ("personal-containers vault key\n" + value).getBytes(StandardCharsets.US_ASCII);
    return new EncryptionKeyId(ContentHash.of(input).value().substring(0, EncryptionKeyId.LENGTH));
  }

  @Override
  public String toString() {
    return "encryption key " + id();
  }
}
