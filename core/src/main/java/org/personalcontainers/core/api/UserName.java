package org.personalcontainers.core.api;

import org.personalcontainers.core.value.StringValue;

/** A user's name, as it appears in the history and in the user's certificate. */
public record UserName(String value) implements StringValue<UserName> {
  public UserName {
    if (!value.matches("[a-z0-9]([a-z0-9._-]{0,61}[a-z0-9])?")) {
      throw new IllegalArgumentException(
          "a user name must consist of lower-case letters, digits, dots, hyphens and underscores,"
              + " and start and end with a letter or digit");
    }
  }

  @Override
  public String toString() {
    return value;
  }
}
