package org.personalcontainers.core.value;

import java.util.regex.Pattern;

/**
 * The HTTPS or SSH address of a repository, without a password. Git's other transports can run
 * commands and read files.
 */
public record GitUrl(String value) implements StringValue<GitUrl> {
  private static final Pattern VALID =
      Pattern.compile(
          "(?:(?:https://|ssh://(?:NAME@)?)NAME(?::[0-9]{1,5})?/|NAME@NAME:)[\\w/~.][\\w/~.+%-]{0,300}"
              .replace("NAME", "\\w[\\w.-]{0,252}"));

  public GitUrl {
    if (!VALID.matcher(value).matches()) {
      throw new InvalidValueException(
          "invalid repository URL",
          "use https://HOST/PATH without a user or password, USER@HOST:PATH, or ssh://USER@HOST:PORT/PATH");
    }
  }

  public boolean isHttps() {
    return value.startsWith("https://");
  }

  @Override
  public String toString() {
    return value;
  }
}
