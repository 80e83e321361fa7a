package org.personalcontainers.core.spec;

import java.util.regex.Pattern;

/** A DNS name, such as example.org, in lower case. */
public record DomainName(String value) implements StringValue<DomainName> {
  private static final Pattern PATTERN =
      Pattern.compile("([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\\.)+[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

  public DomainName {
    if (value.length() > 253 || !PATTERN.matcher(value).matches()) {
      throw new InvalidValueException(
          "invalid domain name " + InvalidValueException.quoted(value),
          "use a name such as example.org");
    }
  }

  /** Returns whether this name is the given domain or a subdomain of it. */
  public boolean isIn(DomainName other) {
    return value.equals(other.value) || value.endsWith("." + other.value);
  }

  @Override
  public String toString() {
    return value;
  }
}
