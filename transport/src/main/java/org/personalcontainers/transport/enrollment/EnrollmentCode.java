package org.personalcontainers.transport.enrollment;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.PublicKey;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.value.Digests;
import org.personalcontainers.transport.identity.TlsChannelBinding;

/**
 * A one-time 128-bit enrollment code. The code is never sent. Each side sends an HMAC that is bound
 * to its side, the TLS connection and the exchanged data. A man in the middle has a different
 * connection to each side and cannot reuse the proofs.
 */
public final class EnrollmentCode {
  public static final int RANDOM_BYTES = 16;

  private static final Pattern PATTERN = Pattern.compile("[0-9a-f]{32}");
  private static final String LABEL = "personal-containers enrollment ";

  private final String digits;

  private EnrollmentCode(String digits) {
    this.digits = digits;
  }

  public static EnrollmentCode of(byte[] random) {
    if (random.length != RANDOM_BYTES) {
      throw new IllegalArgumentException(
          "an enrollment code requires " + RANDOM_BYTES + " random bytes");
    }
    return new EnrollmentCode(HexFormat.of().formatHex(random));
  }

  /** Parses a code, with or without hyphens. */
  public static EnrollmentCode parse(String text) {
    String digits = text.strip().replace("-", "").toLowerCase(Locale.ROOT);
    if (!PATTERN.matcher(digits).matches()) {
      throw new IllegalArgumentException(
          "an enrollment code has 32 hexadecimal digits; copy it from the output of pcctl user"
              + " add");
    }
    return new EnrollmentCode(digits);
  }

  /** Formats the code for the user to copy. */
  public String reveal() {
    return digits.replaceAll("(.{4})(?=.)", "$1-");
  }

  /** Returns a public identifier for the code. */
  public String id() {
    return digest("id", digits).substring(0, 16);
  }

  /**
   * Returns the value that the manager stores. The code cannot be derived from it, but proofs can,
   * so it is as secret as the code.
   */
  public String verifier() {
    return digest("verifier", digits);
  }

  private static String digest(String purpose, String text) {
    return ContentHash.of((LABEL + purpose + "\n" + text).getBytes(UTF_8)).value();
  }

  /**
   * Proves that the user on this connection knows the code and requests a certificate for this key.
   */
  public static String userProof(String verifier, TlsChannelBinding connection, PublicKey key) {
    return proof(verifier, "user", connection, HexFormat.of().formatHex(key.getEncoded()));
  }

  /** Proves that the cluster on this connection knows the code and issued these certificates. */
  public static String clusterProof(
      String verifier, TlsChannelBinding connection, String certificate, String ca) {
    return proof(verifier, "cluster", connection, certificate + "\n" + ca);
  }

  private static String proof(
      String verifier, String side, TlsChannelBinding connection, String data) {
    Mac mac = Digests.hmacSha256(HexFormat.of().parseHex(verifier));
    mac.update((LABEL + side + "\n").getBytes(UTF_8));
    mac.update(connection.bytes());
    return HexFormat.of().formatHex(mac.doFinal(data.getBytes(UTF_8)));
  }

  /** Compares two proofs in constant time. */
  public static Match compare(String proof, String expected) {
    boolean same = MessageDigest.isEqual(proof.getBytes(UTF_8), expected.getBytes(UTF_8));
    return same ? Match.SAME : Match.DIFFERENT;
  }

  /** Whether a proof matches the expected one. */
  public enum Match {
    SAME,
    DIFFERENT
  }

  @Override
  public String toString() {
    return "EnrollmentCode[***]";
  }
}
