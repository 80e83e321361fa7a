package org.personalcontainers.core.value;

import java.util.regex.Pattern;

/** The name of a TSIG key, such as {@code acme} or {@code acme.example.org}. */
public record TsigKeyName(String value) {
  private static final Pattern PATTERN =
      Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_-]{0,62}(\\.[A-Za-z0-9_][A-Za-z0-9_-]{0,62})*");

  public TsigKeyName {
    if (value.length() > 253 || !PATTERN.matcher(value).matches()) {
      throw new InvalidValueException(
          "invalid TSIG key name " + InvalidValueException.quoted(value),
          "use the name from the name server's configuration, without a trailing dot");
    }
  }

  @Override
  public String toString() {
    return value;
  }
}
