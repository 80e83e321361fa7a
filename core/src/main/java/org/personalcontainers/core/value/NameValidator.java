package org.personalcontainers.core.value;

import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Validates names. The allowed characters are those of the systems that the names are passed to.
 */
final class NameValidator {
  /** A host name that is valid in the hosts file, Gluster and Swarm. */
  static final Alphabet HOST =
      new Alphabet(
          Pattern.compile("[a-z0-9]([a-z0-9-]*[a-z0-9])?"),
          "lowercase letters, digits and hyphens, starting and ending with a letter or digit");

  /** The name of a Docker or Gluster object. */
  static final Alphabet OBJECT =
      new Alphabet(
          Pattern.compile("[a-z0-9][a-z0-9_-]*"),
          "lowercase letters, digits, hyphens and underscores, starting with a letter or digit");

  /** A label key, which can be grouped with dots and slashes. */
  static final Alphabet LABEL =
      new Alphabet(
          Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._/-]*[A-Za-z0-9])?"),
          "letters, digits, dots, slashes, hyphens and underscores, starting and ending with a"
              + " letter or digit");

  /** A name in a compose file. */
  static final Alphabet COMPOSE =
      new Alphabet(
          Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?"),
          "letters, digits, dots, hyphens and underscores, starting and ending with a letter or"
              + " digit");

  private NameValidator() {}

  static void validate(String kind, String value, Alphabet alphabet, int maxLength) {
    if (value.isEmpty()) {
      throw new InvalidValueException(kind + " must not be empty", "use " + alphabet.description());
    }
    if (value.length() > maxLength) {
      throw new InvalidValueException(
          kind + " " + InvalidValueException.quoted(value) + " is too long",
          "use at most " + maxLength + " characters");
    }
    if (!alphabet.pattern().matcher(value).matches()) {
      throw new InvalidValueException(
          "invalid " + kind + " " + InvalidValueException.quoted(value), remedy(value, alphabet));
    }
  }

  /**
   * Suggests a valid name if there is an obvious one, and otherwise describes the allowed
   * characters.
   */
  private static String remedy(String value, Alphabet alphabet) {
    String lower = value.toLowerCase(Locale.ROOT);
    return Stream.of(lower, lower.replaceAll("[ _]", "-"))
        .filter(name -> alphabet.pattern().matcher(name).matches())
        .findFirst()
        .map(name -> "use " + name)
        .orElse("use " + alphabet.description());
  }

  record Alphabet(Pattern pattern, String description) {}
}
