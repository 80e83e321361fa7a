package org.personalcontainers.core.backup;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts and signs what a worker must not read or forge. The cluster's key is the recovery key,
 * which only the managers and the recovery sheet have. It is always random, so it is not stretched.
 */
public record BackupKey(String value) {
  private static final byte[] HEADER = "Salted__".getBytes(StandardCharsets.US_ASCII);
  private static final int SALT_END = 16;

  /** Returns the key for one dump of one backup, which tells nothing about the others. */
  public BackupKey forDump(String run, String name) {
    return new BackupKey(HexFormat.of().formatHex(hmac(bytes("dump " + run + " " + name))));
  }

  public String sign(String text) {
    return HexFormat.of().formatHex(hmac(bytes("signature " + text)));
  }

  /**
   * Encrypts like {@code openssl enc -aes-256-ctr -iter 1}, so that users need no cluster to read
   * it. The caller signs the result's hash, or the ID of its snapshot.
   *
   * @param random the salt, which must never repeat for a key
   */
  public byte[] encrypt(byte[] plain, long random) {
    byte[] salt = ByteBuffer.allocate(Long.BYTES).putLong(random).array();
    return ByteBuffer.allocate(SALT_END + plain.length)
        .put(HEADER)
        .put(salt)
        .put(crypt(salt, plain, 0))
        .array();
  }

  public byte[] decrypt(byte[] file) {
    if (file.length < SALT_END) {
      throw new IllegalArgumentException("the encrypted file is truncated");
    }
    return crypt(Arrays.copyOfRange(file, HEADER.length, SALT_END), file, SALT_END);
  }

  /** PBKDF2 with one iteration: its first block is the key, and its second has the counter. */
  private byte[] crypt(byte[] salt, byte[] input, int offset) {
    try {
      Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
      cipher.init(
          Cipher.ENCRYPT_MODE,
          new SecretKeySpec(block(salt, 1), "AES"),
          new IvParameterSpec(block(salt, 2), 0, 16));
      return cipher.doFinal(input, offset, input.length - offset);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES is not available", e);
    }
  }

  private byte[] block(byte[] salt, int number) {
    return hmac(ByteBuffer.allocate(salt.length + Integer.BYTES).put(salt).putInt(number).array());
  }

  private byte[] hmac(byte[] message) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(bytes(value), "HmacSHA256"));
      return mac.doFinal(message);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("HMAC-SHA256 is not available", e);
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public String toString() {
    return "BackupKey[***]";
  }
}
