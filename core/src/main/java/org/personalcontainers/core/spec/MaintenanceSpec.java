package org.personalcontainers.core.spec;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.core.value.CronSchedule;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.Schedule;
import org.personalcontainers.core.value.TimeZoneName;

/**
 * When the cluster updates itself.
 *
 * @param prune whether unused images are deleted before a disk fills up
 */
public record MaintenanceSpec(Optional<Window> window, TimeZoneName timeZone, boolean prune) {
  public static final MaintenanceSpec DEFAULT =
      new MaintenanceSpec(Optional.empty(), TimeZoneName.UTC, true);

  /** Work starts only within this time, but can end later. */
  public static final Duration LENGTH = Duration.ofHours(3);

  /** The start of the window, such as {@code Sun 04:00}, or {@code 04:00} for every day. */
  public record Window(String value) {
    private static final String DAY = "(?:mon|tue|wed|thu|fri|sat|sun)";
    private static final Pattern SYNTAX =
        Pattern.compile(
            "(?i)(?:(" + DAY + "(?:," + DAY + "){0,6}) )?([01]?[0-9]|2[0-3]):([0-5][0-9])");

    public Window {
      var _ = schedule(value);
    }

    private static CronSchedule schedule(String text) {
      Matcher match = SYNTAX.matcher(text);
      if (!match.matches()) {
        throw new InvalidValueException(
            "invalid maintenance window " + InvalidValueException.quoted(text),
            "use \"Sun 04:00\", \"Wed,Sat 23:30\", or \"04:00\" for every day");
      }
      return new CronSchedule(
          "%s %s * * %s"
              .formatted(match.group(3), match.group(2), Objects.toString(match.group(1), "*")));
    }

    @Override
    public String toString() {
      return value;
    }
  }

  /** Returns when the windows start. */
  public Optional<Schedule> schedule() {
    return window.map(it -> new Schedule(Window.schedule(it.value), timeZone));
  }

  /** Returns the start of the window if it is open. */
  public Optional<Instant> openSince(Instant now) {
    return schedule().flatMap(it -> it.previous(now)).filter(now.minus(LENGTH)::isBefore);
  }

  public Optional<Instant> next(Instant now) {
    return schedule().flatMap(it -> it.next(now));
  }
}
