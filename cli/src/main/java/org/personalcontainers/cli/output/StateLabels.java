package org.personalcontainers.cli.output;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.personalcontainers.core.api.storage.VolumeList;
import org.personalcontainers.core.status.Fact;

/** Formats states for tables. JSON and YAML output keep the API's values. */
public final class StateLabels {
  private StateLabels() {}

  /** Takes the name of an enum constant, because an Enum parameter loads its class at startup. */
  public static String ofConstant(String name) {
    return of(inWords(name));
  }

  public static String describe(VolumeList.MountState state) {
    return state == VolumeList.MountState.DIRECTORIES_PENDING
        ? "mounted, directories pending"
        : inWords(state.name());
  }

  /** Returns the description of a known fact, or the reason why it is unknown. */
  public static <T> String describe(Fact<T> fact, Function<T, String> format) {
    return switch (fact) {
      case Fact.Known<T>(T value) -> format.apply(value);
      case Fact.Unknown<T>(String reason) -> "unknown: " + reason;
    };
  }

  /** Returns the name of an enum constant as lower-case words. */
  public static String inWords(String name) {
    return name.toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  public static String of(String state) {
    return state.isEmpty() ? state : Character.toUpperCase(state.charAt(0)) + state.substring(1);
  }

  /** Returns the suffix of a state that a slow node reported earlier. */
  public static String age(Optional<Long> seconds) {
    return seconds
        .map(age ->
            " (as of " + HumanDurations.format(Duration.ofSeconds(Math.max(1, age))) + " ago)")
        .orElse("");
  }

  /** Formats a time in UTC, without fractions of a second. */
  public static String time(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
