package org.personalcontainers.core.compose;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.personalcontainers.core.value.Digests;
import org.personalcontainers.core.value.InvalidValueException;

/** The SHA-256 hash of a file's content, as 64 hexadecimal digits. */
public record ContentHash(String value) {
  private static final Pattern DIGITS = Pattern.compile("[0-9a-f]{64}");

  public ContentHash {
    if (!DIGITS.matcher(value).matches()) {
      throw new InvalidValueException("invalid SHA-256 hash", "use 64 hexadecimal digits");
    }
  }

  public static ContentHash of(byte[] content) {
    MessageDigest digest = Digests.sha256();
    return new ContentHash(HexFormat.of().formatHex(digest.digest(content)));
  }

  public static ContentHash of(String text) {
    return of(text.getBytes(StandardCharsets.UTF_8));
  }
}
