package org.personalcontainers.core.compose;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.Locale;
import java.util.regex.Pattern;
import org.personalcontainers.core.value.InvalidValueException;

/** Validates the names in a compose file, from which swarm derives its object names. */
final class ComposeNameValidator {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?");

  private ComposeNameValidator() {}

  static void validate(String kind, String value, int maxLength) {
    if (value.length() > maxLength) {
      throw new InvalidValueException(
          kind + " " + quoted(value) + " is too long", "use at most " + maxLength + " characters");
    }
    if (!NAME.matcher(value).matches()) {
      throw new InvalidValueException("invalid " + kind + " " + quoted(value), remedy(value));
    }
  }

  private static String remedy(String value) {
    String suggestion = value.strip().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9._-]+", "-");
    return NAME.matcher(suggestion).matches()
        ? "use " + suggestion
        : "use letters, digits, dots, hyphens and underscores, and start and end with a letter or"
            + " digit";
  }
}
