package org.personalcontainers.manager.store;

import java.util.regex.Pattern;
import org.personalcontainers.core.value.StringValue;

/**
 * A slash-separated document name, such as {@code cluster}, {@code history/12} or {@code
 * admission/pi1}.
 */
public record DocumentName(String value) implements StringValue<DocumentName> {
  private static final int MAX_LENGTH = 200;
  private static final Pattern PATTERN =
      Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*(/[A-Za-z0-9][A-Za-z0-9._-]*)*");

  public DocumentName {
    if (value.length() > MAX_LENGTH || !PATTERN.matcher(value).matches()) {
      throw new IllegalArgumentException(
          "invalid document name \"%s\": use at most %d letters, digits, dots, hyphens and underscores, in segments separated by slashes"
              .formatted(value.substring(0, Math.min(value.length(), MAX_LENGTH)), MAX_LENGTH));
    }
  }

  /** Returns the name {@code prefix/id}. */
  public static DocumentName of(String prefix, Object id) {
    return new DocumentName(prefix + "/" + id);
  }

  @Override
  public String toString() {
    return value;
  }
}
