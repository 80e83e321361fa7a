package org.personalcontainers.core.value;

import java.util.Optional;
import java.util.function.Supplier;

/** Thrown for an invalid value. It describes the problem and a remedy. */
public final class InvalidValueException extends IllegalArgumentException {
  private static final int MAX_QUOTED_LENGTH = 60;

  private final String problem;
  private final String remedy;

  public InvalidValueException(String problem, String remedy) {
    super(problem + "; " + remedy);
    this.problem = problem;
    this.remedy = remedy;
  }

  /** Returns the parsed value, or empty if it is invalid. */
  public static <T> Optional<T> ifValid(Supplier<T> parser) {
    try {
      return Optional.of(parser.get());
    } catch (InvalidValueException e) {
      return Optional.empty();
    }
  }

  /** Quotes, escapes and truncates a value for use in a message. */
  public static String quoted(String value) {
    StringBuilder result = new StringBuilder("\"");
    value
        .codePoints()
        .limit(MAX_QUOTED_LENGTH)
        .forEach(codePoint -> appendEscaped(result, codePoint));
    return result + (value.codePointCount(0, value.length()) > MAX_QUOTED_LENGTH ? "...\"" : "\"");
  }

  private static void appendEscaped(StringBuilder result, int codePoint) {
    if (codePoint == '\n') {
      result.append("\\n");
    } else if (Character.isISOControl(codePoint)
        || Character.getType(codePoint) == Character.SURROGATE) {
      result.append("\\u%04x".formatted(codePoint));
    } else {
      result.appendCodePoint(codePoint);
    }
  }

  /** Returns the problem without a final period, such as: invalid IP address "10.1". */
  public String problem() {
    return problem;
  }

  /** Returns the remedy without a final period, such as: use an address such as 192.168.1.11. */
  public String remedy() {
    return remedy;
  }
}
