package org.personalcontainers.core.compose;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.ArrayDeque;
import java.util.Deque;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StringValue;

/**
 * The normalized source of a bind mount on the user's machine, such as {@code ./html}, {@code
 * ../shared} or {@code ~/music}.
 */
public record BindSourcePath(String value) implements StringValue<BindSourcePath> {
  private static final int MAX_LENGTH = 1_000;

  public BindSourcePath {
    if (!value.equals(normalize(value))) {
      throw new InvalidValueException(
          "path " + quoted(value) + " is not normalized", "use a path such as ./html");
    }
  }

  public static BindSourcePath of(String path) {
    return new BindSourcePath(normalize(path));
  }

  private static String normalize(String path) {
    if (path.length() > MAX_LENGTH || path.chars().anyMatch(c -> c < ' ' || c == 127)) {
      throw new InvalidValueException(
          "path " + quoted(path) + " is too long or contains a control character", "rename it");
    }
    boolean inHome = path.startsWith("~");
    if (inHome && !(path + "/").startsWith("~/")) {
      throw new InvalidValueException(
          quoted(path) + " is in the home directory of another user",
          "use ~/ for your own home directory, or a path relative to the compose file");
    }
    Deque<String> segments = new ArrayDeque<>();
    for (String segment : path.substring(inHome ? 1 : 0).split("/", -1)) {
      if (segment.equals("..") && !segments.isEmpty() && !segments.getLast().equals("..")) {
        segments.removeLast();
      } else if (!segment.isEmpty() && !segment.equals(".")) {
        segments.addLast(segment);
      }
    }
    if (inHome || !"..".equals(segments.peekFirst())) {
      segments.addFirst(inHome ? "~" : ".");
    }
    return String.join("/", segments);
  }

  /**
   * Returns the path that replaces this one on the nodes. It never leaves the stack's directory.
   *
   * @throws InvalidValueException if the result is too long
   */
  public HostPath within(HostPath stackDirectory) {
    HostPath path = stackDirectory;
    for (String segment : value.split("/", -1)) {
      path =
          switch (segment) {
            case "." -> path;
            case "~" -> path.resolve("_home");
            case ".." -> path.resolve("_parent");
            default -> path.resolve(safeName(segment));
          };
    }
    return path;
  }

  /** Returns whether the path is outside the directory of the compose file. */
  public boolean isOutside() {
    return !(value + "/").startsWith("./");
  }

  /** Returns the key of the config that replaces this file, such as {@code app.conf-1a2b3c}. */
  public ResourceName configKey() {
    String name = value.substring(value.lastIndexOf('/') + 1).replaceAll("[^A-Za-z0-9._-]", "_");
    String key = name.substring(0, Math.min(name.length(), 40)) + "-" + shortHash(value);
    return new ResourceName(key.replaceFirst("^[._-]+", ""));
  }

  /** Appends a hash to a changed name, so that different names stay distinct. */
  private static String safeName(String name) {
    String safe = name.replaceAll("[^A-Za-z0-9._-]", "_");
    return safe.equals(name) ? name : safe + "-" + shortHash(name);
  }

  private static String shortHash(String text) {
    return ContentHash.of(text).value().substring(0, 6);
  }

  @Override
  public String toString() {
    return value;
  }
}
