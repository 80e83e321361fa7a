package org.personalcontainers.core.compose;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StringValue;

/**
 * The path of a file that is uploaded with a compose file: relative to its directory, absolute, or
 * below {@code ~}. Only the client opens it; the manager uses it as a key.
 */
public record LocalFilePath(String value) implements StringValue<LocalFilePath> {
  private static final int MAX_LENGTH = 1_000;

  public LocalFilePath {
    if (value.isEmpty() || !value.equals(normalize(value))) {
      throw new InvalidValueException(
          "path " + quoted(value) + " is not normalized", "use a path such as conf/a.yml");
    }
  }

  public static LocalFilePath of(String path) {
    if (path.length() > MAX_LENGTH) {
      throw new InvalidValueException(
          "path " + quoted(path) + " is too long", "use at most " + MAX_LENGTH + " characters");
    }

    if (path.chars().anyMatch(c -> c < ' ' || c == 127)) {
      throw new InvalidValueException(
          "path " + quoted(path) + " contains a control character", "rename the file");
    }
    return new LocalFilePath(normalize(path));
  }

  private static String normalize(String path) {
    Deque<String> segments = new ArrayDeque<>();
    for (String segment : List.of(path.split("/", -1))) {
      if (segment.equals("..")
          && !segments.isEmpty()
          && !Set.of("..", "~").contains(segments.getLast())) {
        segments.removeLast();
      } else if (!segment.isEmpty() && !segment.equals(".")) {
        segments.addLast(segment);
      }
    }
    String joined = (path.startsWith("/") ? "/" : "") + String.join("/", segments);
    return joined.isEmpty() ? "." : joined;
  }

  /** Returns whether the file is outside the directory of the compose file. */
  public boolean isOutside() {
    return Stream.of("/", "../", "~/").anyMatch((value + "/")::startsWith);
  }

  /** Returns the path as a user would write it. */
  public String display() {
    return isOutside() ? value : "./" + value;
  }

  @Override
  public String toString() {
    return value;
  }
}
