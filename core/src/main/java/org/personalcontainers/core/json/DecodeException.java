package org.personalcontainers.core.json;

import java.util.Optional;
import java.util.function.Supplier;

/** Thrown when JSON input cannot be decoded. The message contains the location and the cause. */
public class DecodeException extends RuntimeException {
  private static final int MAX_LENGTH = 300;

  private final String location;
  private final String detail;

  DecodeException(String location, String detail) {
    super(location + ": " + truncate(detail));
    this.location = location;
    this.detail = truncate(detail);
  }

  /** Returns the decoded value, or empty if it cannot be decoded. */
  public static <T> Optional<T> ifDecodable(Supplier<T> decoder) {
    try {
      return Optional.of(decoder.get());
    } catch (DecodeException e) {
      return Optional.empty();
    }
  }

  /** Returns the character position of a syntax error, or else a path such as $.status.node. */
  public String location() {
    return location;
  }

  String detail() {
    return detail;
  }

  /** Returns this exception with a segment prepended to its path. */
  DecodeException withPathPrefix(String segment) {
    return new DecodeException(segment + location, detail);
  }

  private static String truncate(String text) {
    return text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH) + "...";
  }
}
