package org.personalcontainers.core.image;

import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.personalcontainers.core.value.InvalidValueException;

/** Which new images a service accepts. Every policy also accepts a new digest of the same tag. */
public enum UpdatePolicy {
  /** Keeps the tag. */
  DIGEST,
  /** Accepts 1.2.4 for 1.2.3. */
  PATCH,
  /** Accepts 1.3.0 for 1.2.3, and 1.3 for 1.2. */
  MINOR,
  /** Finds the same images as {@link #MINOR}, but only reports them. */
  NOTIFY;

  private static final String NUMBER = "(0|[1-9][0-9]{0,8})";
  private static final Pattern VERSION =
      Pattern.compile("(v?)" + NUMBER + "\\." + NUMBER + "(?:\\." + NUMBER + ")?([-_].*)?");

  /**
   * A tag that is a version.
   *
   * @param family what an update must keep: the prefix, the major version, the number of components
   *     and the suffix
   */
  private record Version(String family, int minor, OptionalInt patch) {
    static Optional<Version> parse(String tag) {
      Matcher parts = VERSION.matcher(tag);
      if (!parts.matches()) {
        return Optional.empty();
      }
      OptionalInt patch =
          parts.group(4) == null
              ? OptionalInt.empty()
              : OptionalInt.of(Integer.parseInt(parts.group(4)));
      String family =
          parts.group(1)
              + parts.group(2)
              + (patch.isPresent() ? ".x.x" : ".x")
              + Objects.toString(parts.group(5), "");
      return Optional.of(new Version(family, Integer.parseInt(parts.group(3)), patch));
    }
  }

  public static UpdatePolicy parse(String text) {
    return Stream.of(values())
        .filter(policy -> policy.label().equals(text))
        .findFirst()
        .orElseThrow(() ->
            new InvalidValueException(
                "invalid update policy " + InvalidValueException.quoted(text),
                "use digest, patch, minor or notify"));
  }

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns whether any other tag can replace this one. */
  public boolean canChangeTag(String tag) {
    return this != DIGEST
        && Version.parse(tag)
            .filter(version -> this != PATCH || version.patch.isPresent())
            .isPresent();
  }

  /** Returns the candidate if it is an accepted, higher version, and otherwise the current tag. */
  public String newer(String current, String candidate) {
    Optional<Version> from = Version.parse(current);
    Optional<Version> to = Version.parse(candidate);
    if (this == DIGEST
        || from.isEmpty()
        || to.isEmpty()
        || !from.get().family.equals(to.get().family)) {
      return current;
    }
    boolean isNewer =
        to.get().minor == from.get().minor
            ? to.get().patch.orElse(0) > from.get().patch.orElse(0)
            : this != PATCH && to.get().minor > from.get().minor;
    return isNewer ? candidate : current;
  }
}
