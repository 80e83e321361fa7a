package org.personalcontainers.core.spec;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.math.BigInteger;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Locale;
import java.util.stream.Collectors;
import org.personalcontainers.core.value.Digests;
import org.personalcontainers.core.value.InvalidValueException;

/**
 * The secret in join.yml: 130 random bits and a checksum, in an easily typed form such as {@code
 * pc-4f7k-...}. Exceptions and {@code toString} never reveal the secret.
 */
public final class JoinKey {
  /** The number of random bytes needed to create a key. */
  public static final int RANDOM_BYTES = 17;

  private static final String PREFIX = "pc-";

  /** Digits and letters, without the easily confused i, l, o and u. */
  private static final String ALPHABET = "0123456789abcdefghjkmnpqrstvwxyz";

  private static final int BITS = 130;
  private static final int DATA_LENGTH = 26;
  private static final int CHECKSUM_LENGTH = 2;
  private static final int GROUP_LENGTH = 4;

  /**
   * A prime, so that any single wrong character is detected. The multiplicative order of 32 exceeds
   * the key length, so swapped characters are detected too.
   */
  private static final BigInteger CHECKSUM_MODULUS = BigInteger.valueOf(1021);

  private final BigInteger number;

  private JoinKey(BigInteger number) {
    this.number = number;
  }

  /** Creates a key from random bytes. */
  public static JoinKey of(byte[] random) {
    if (random.length != RANDOM_BYTES) {
      throw new IllegalArgumentException("a join key requires " + RANDOM_BYTES + " random bytes");
    }
    return new JoinKey(new BigInteger(1, random).mod(BigInteger.ONE.shiftLeft(BITS)));
  }

  /** Parses a key. Ignores case and hyphens, and accepts o for 0 and i or l for 1. */
  public static JoinKey parse(String text) {
    String lower = text.strip().toLowerCase(Locale.ROOT);
    if (!lower.startsWith(PREFIX)) {
      throw invalid("invalid join key: it must start with pc-");
    }
    String characters = characters(lower.substring(PREFIX.length()));
    if (characters.length() != DATA_LENGTH + CHECKSUM_LENGTH) {
      throw invalid(
          "invalid join key: expected %s letters and digits after pc-, found %s"
              .formatted(DATA_LENGTH + CHECKSUM_LENGTH, characters.length()));
    }
    BigInteger number = decode(characters.substring(0, DATA_LENGTH));
    if (!decode(characters.substring(DATA_LENGTH)).equals(number.mod(CHECKSUM_MODULUS))) {
      throw invalid("invalid join key: the checksum does not match, probably because of a typo");
    }
    return new JoinKey(number);
  }

  private static String characters(String text) {
    String characters = text.replace("-", "").replace('o', '0').replace('i', '1').replace('l', '1');
    boolean valid = characters.chars().allMatch(character -> ALPHABET.indexOf(character) >= 0);
    if (!valid) {
      throw invalid("invalid join key: it contains a character that is not allowed");
    }
    return characters;
  }

  private static InvalidValueException invalid(String message) {
    return new InvalidValueException(message, "copy the key from the output of pcctl cluster key");
  }

  private static BigInteger decode(String characters) {
    BigInteger number = BigInteger.ZERO;
    for (int i = 0; i < characters.length(); i++) {
      number = number.shiftLeft(5).or(BigInteger.valueOf(ALPHABET.indexOf(characters.charAt(i))));
    }
    return number;
  }

  private static String characters(BigInteger number, int count) {
    StringBuilder characters = new StringBuilder();
    for (int i = count - 1; i >= 0; i--) {
      characters.append(ALPHABET.charAt(number.shiftRight(5 * i).intValue() & 31));
    }
    return characters.toString();
  }

  /** Returns the secret in its printable form. */
  public String reveal() {
    String characters =
        characters(number, DATA_LENGTH) + characters(number.mod(CHECKSUM_MODULUS), CHECKSUM_LENGTH);
    return PREFIX
        + characters
            .chars()
            .mapToObj(Character::toString)
            .collect(Collectors.joining())
            .replaceAll("(.{" + GROUP_LENGTH + "})(?=.)", "$1-");
  }

  /** Returns the secret as key material for the join proof. */
  public byte[] bytes() {
    return reveal().getBytes(US_ASCII);
  }

  /** Returns an ID that is safe to display. The secret cannot be derived from it. */
  public JoinKeyId id() {
    byte[] hash =
        Digests.sha256().digest(("personal-containers key id\n" + reveal()).getBytes(US_ASCII));
    return new JoinKeyId(HexFormat.of().formatHex(hash, 0, 8));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof JoinKey key && MessageDigest.isEqual(bytes(), key.bytes());
  }

  @Override
  public int hashCode() {
    return id().hashCode();
  }

  @Override
  public String toString() {
    return PREFIX + "***";
  }
}
