package org.personalcontainers.manager.store.encryption;

import java.util.regex.Pattern;
import org.personalcontainers.core.value.StringValue;

/** The id of an encryption key. The key cannot be derived from it. */
public record EncryptionKeyId(String value) implements StringValue<EncryptionKeyId> {
  static final int LENGTH = 16;
  private static final Pattern PATTERN = Pattern.compile("[0-9a-f]{" + LENGTH + "}");

  /** An id that, in practice, no key has. */
  static final EncryptionKeyId UNKNOWN = new EncryptionKeyId("0".repeat(LENGTH));

  public EncryptionKeyId {
    if (!PATTERN.matcher(value).matches()) {
      throw new IllegalArgumentException("a key id must be " + LENGTH + " hexadecimal digits");
    }
  }

  @Override
  public String toString() {
    return value;
  }
}
