package org.personalcontainers.core.spec.tree;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.personalcontainers.core.value.InvalidValueException;

/** The path of a value in a file, such as networks.lan.pool or managers[1]. */
public record KeyPath(List<String> segments) {
  /** The path of the whole file. */
  public static final KeyPath ROOT = new KeyPath(List.of());

  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_-]{1,64}");

  public KeyPath {
    segments = List.copyOf(segments);
  }

  public KeyPath key(String key) {
    return with(PLAIN.matcher(key).matches() ? key : InvalidValueException.quoted(key));
  }

  public KeyPath item(int index) {
    return with("[" + index + "]");
  }

  /** Returns the last key, formatted for messages. */
  public String last() {
    return isRoot() ? "" : segments.getLast();
  }

  public boolean isRoot() {
    return segments.isEmpty();
  }

  /** Returns the parent path. The root is its own parent. */
  public KeyPath parent() {
    return isRoot() ? this : new KeyPath(segments.subList(0, segments.size() - 1));
  }

  private KeyPath with(String segment) {
    List<String> longer = new ArrayList<>(segments);
    longer.add(segment);
    return new KeyPath(longer);
  }

  @Override
  public String toString() {
    return String.join(".", segments).replace(".[", "[");
  }
}
