package org.personalcontainers.transport.identity;

import java.security.PublicKey;
import java.util.regex.Pattern;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.value.StringValue;

/** The SHA-256 hash of an X.509-encoded public key, in lower-case hexadecimal. */
public record KeyFingerprint(String value) implements StringValue<KeyFingerprint> {
  private static final Pattern PATTERN = Pattern.compile("[0-9a-f]{64}");
  private static final int SHORT_LENGTH = 16;

  public KeyFingerprint {
    if (!PATTERN.matcher(value).matches()) {
      throw new IllegalArgumentException("a fingerprint must be 64 lower-case hexadecimal digits");
    }
  }

  public static KeyFingerprint of(PublicKey key) {
    return new KeyFingerprint(ContentHash.of(key.getEncoded()).value());
  }

  /** Returns a prefix for display and for short names. Never use it for authentication. */
  public String shortened() {
    return value.substring(0, SHORT_LENGTH);
  }

  @Override
  public String toString() {
    return value;
  }
}
