package org.personalcontainers.core.spec;

import java.util.regex.Pattern;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StringValue;

/** The ID of a join key in lists and messages: a prefix of its hash. */
public record JoinKeyId(String value) implements StringValue<JoinKeyId> {
  private static final Pattern PATTERN = Pattern.compile("[0-9a-f]{16}");

  public JoinKeyId {
    if (!PATTERN.matcher(value).matches()) {
      throw new InvalidValueException(
          "invalid join key ID " + InvalidValueException.quoted(value),
          "to list the IDs, run: pcctl cluster key ls");
    }
  }

  @Override
  public String toString() {
    return value;
  }
}
