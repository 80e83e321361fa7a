package org.personalcontainers.core.value;

import java.util.List;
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

  /** Returns the parent domain with at most this many labels. */
  public DomainName lastLabels(int count) {
    List<String> labels = List.of(value.split("\\.", -1));
    return new DomainName(
        String.join(".", labels.subList(Math.max(0, labels.size() - count), labels.size())));
  }

  @Override
  public String toString() {
    return value;
  }
}
