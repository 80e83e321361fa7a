package org.personalcontainers.core.spec.yaml;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.core.spec.FailoverSpec;
import org.personalcontainers.core.value.InvalidValueException;

/** Parses and formats durations in Docker's notation: 500ms, 6s, 1m30s, 1h. */
final class SpecDurations {
  static final Duration MIN_FAILOVER = FailoverSpec.DEFAULT.after();
  static final Duration MAX_FAILOVER = Duration.ofHours(1);

  private static final Pattern PATTERN =
      Pattern.compile(
          "(?=.)(?:([0-9]{1,6})h)?(?:([0-9]{1,6})m(?!s))?(?:([0-9]{1,6})s)?(?:([0-9]{1,9})ms)?");

  private static final Pattern WITHOUT_UNIT = Pattern.compile("[1-9][0-9]{0,5}");

  private SpecDurations() {}

  static Duration failover(String text) {
    Duration after = parse(text);
    if (after.compareTo(MIN_FAILOVER) < 0) {
      throw new InvalidValueException(
          "%s is too short: failover takes three heartbeats, and a heartbeat under %s can mark healthy nodes as down"
              .formatted(text, format(FailoverSpec.MIN_HEARTBEAT)),
          "use " + format(MIN_FAILOVER) + " or more");
    }
    if (after.compareTo(MAX_FAILOVER) > 0) {
      throw new InvalidValueException(
          text
              + " is too long: the tasks of a failed node would stay down that long before they"
              + " move to another node",
          "use " + format(MAX_FAILOVER) + " or less, such as 6s");
    }
    return after;
  }

  static Duration parse(String text) {
    Matcher parts = PATTERN.matcher(text);
    if (!parts.matches()) {
      String suggestion =
          WITHOUT_UNIT.matcher(text).matches() ? text + "s" : "a duration such as 6s, 500ms or 1m";
      throw new InvalidValueException("invalid duration " + quoted(text), "use " + suggestion);
    }
    return Duration.ofHours(number(parts, 1))
        .plusMinutes(number(parts, 2))
        .plusSeconds(number(parts, 3))
        .plusMillis(number(parts, 4));
  }

  private static long number(Matcher parts, int group) {
    String digits = parts.group(group);
    return digits == null ? 0 : Long.parseLong(digits);
  }

  static String format(Duration duration) {
    String text =
        part(duration.toHours(), "h")
            + part(duration.toMinutesPart(), "m")
            + part(duration.toSecondsPart(), "s")
            + part(duration.toMillisPart(), "ms");
    return text.isEmpty() ? "0s" : text;
  }

  private static String part(long number, String unit) {
    return number == 0 ? "" : number + unit;
  }
}
