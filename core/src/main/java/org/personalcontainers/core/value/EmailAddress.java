package org.personalcontainers.core.value;

import java.util.regex.Pattern;

/** An email address, such as the contact of the ACME account. */
public record EmailAddress(String value) {
  private static final Pattern PATTERN =
      Pattern.compile("[^@\\s]{1,64}@[^@\\s.][^@\\s]*\\.[^@\\s.]+");

  public EmailAddress {
    if (value.length() > 254 || !PATTERN.matcher(value).matches()) {
      throw new InvalidValueException(
          "invalid email address " + InvalidValueException.quoted(value),
          "use an address such as me@example.org");
    }
  }

  @Override
  public String toString() {
    return value;
  }
}
