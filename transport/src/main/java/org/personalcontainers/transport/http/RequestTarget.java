package org.personalcontainers.transport.http;

import static java.util.stream.Collectors.joining;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.api.ApiCall;

/**
 * The decoded path and query of a request.
 *
 * @param path starts with a slash; has no empty, "." or ".." segments and no trailing slash
 * @param query has no duplicate names
 */
public record RequestTarget(String path, SortedMap<String, String> query) {
  private static final String UNRESERVED = "-._~";

  public RequestTarget {
    query = Collections.unmodifiableSortedMap(new TreeMap<>(query));
    checkPath(path);
  }

  public static RequestTarget of(String path) {
    return new RequestTarget(path, new TreeMap<>());
  }

  public static RequestTarget of(ApiCall<?, ?> call) {
    return new RequestTarget(call.path(), call.query());
  }

  public RequestTarget with(String name, String value) {
    SortedMap<String, String> more = new TreeMap<>(query);
    more.put(name, value);
    return new RequestTarget(path, more);
  }

  static void checkPath(String path) {
    if (!path.startsWith("/")) {
      throw new IllegalArgumentException("the path does not start with a slash");
    }
    if (path.chars()
        .anyMatch(character -> Character.isISOControl(character) || character == '\\')) {
      throw new IllegalArgumentException("the path contains an invalid character");
    }
    for (String segment : segments(path)) {
      if (segment.isEmpty() || segment.equals(".") || segment.equals("..")) {
        throw new IllegalArgumentException("the path has an empty, \".\" or \"..\" segment");
      }
    }
  }

  private static List<String> segments(String path) {
    return path.equals("/") ? List.of() : List.of(path.substring(1).split("/", -1));
  }

  private static boolean isPlain(char character) {
    return (character >= 'a' && character <= 'z')
        || (character >= 'A' && character <= 'Z')
        || (character >= '0' && character <= '9')
        || UNRESERVED.indexOf(character) >= 0;
  }

  /** Returns the encoded target. */
  @Override
  public String toString() {
    String encoded =
        segments(path).stream().map(RequestTarget::encode).collect(joining("/", "/", ""));
    return query.isEmpty()
        ? encoded
        : encoded
            + query.entrySet().stream().map(RequestTarget::encode).collect(joining("&", "?", ""));
  }

  private static String encode(Map.Entry<String, String> pair) {
    return encode(pair.getKey()) + "=" + encode(pair.getValue());
  }

  private static String encode(String text) {
    StringBuilder encoded = new StringBuilder();
    for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
      char character = (char) (each & 0xff);
      encoded.append(
          isPlain(character) ? String.valueOf(character) : "%%%02X".formatted((int) character));
    }
    return encoded.toString();
  }
}
