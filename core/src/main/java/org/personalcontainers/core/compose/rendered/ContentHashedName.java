package org.personalcontainers.core.compose.rendered;

import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.ResourceName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.StringValue;

/**
 * The swarm name of a config or secret. Both are immutable in swarm, so the name ends in a content
 * hash: new content creates a new object, and the services are updated to use it.
 */
public record ContentHashedName(String value) implements StringValue<ContentHashedName> {
  /** Swarm's limit for object names. */
  static final int MAX_LENGTH = 64;

  private static final int DIGITS = 12;

  /** For an object that is scoped to the stack. */
  public static ContentHashedName of(StackName stack, ResourceName key, ContentHash content) {
    return of(stack.value() + "_" + key.value(), content);
  }

  /** For an object with an explicit name. */
  public static ContentHashedName of(ResourceName name, ContentHash content) {
    return of(name.value(), content);
  }

  private static ContentHashedName of(String name, ContentHash content) {
    String suffix = "-" + content.value().substring(0, DIGITS);
    return new ContentHashedName(truncate(name, MAX_LENGTH - suffix.length()) + suffix);
  }

  /** Returns whether the name starts with that of the stack, as far as truncation keeps it. */
  public boolean isScopedTo(StackName stack) {
    String prefix = stack + "_";
    return value.regionMatches(0, prefix, 0, Math.min(prefix.length(), MAX_LENGTH - DIGITS - 10));
  }

  /** Appends a hash when truncating, so that long names with a common prefix stay distinct. */
  private static String truncate(String name, int maxLength) {
    if (name.length() <= maxLength) {
      return name;
    }
    String nameHash = ContentHash.of(name).value().substring(0, 8);
    return name.substring(0, maxLength - nameHash.length() - 1) + "-" + nameHash;
  }

  @Override
  public String toString() {
    return value;
  }
}
