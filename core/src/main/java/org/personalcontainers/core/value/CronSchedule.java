package org.personalcontainers.core.value;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Times in cron syntax: minute, hour, day of the month, month and day of the week. */
public record CronSchedule(String value) implements StringValue<CronSchedule> {
  private static final String NEVER = "never";
  private static final Map<String, String> MACROS =
      Map.of(
          "@hourly", "0 * * * *",
          "@daily", "0 0 * * *",
          "@weekly", "0 0 * * 0",
          "@monthly", "0 0 1 * *");
  private static final List<String> MONTHS =
      List.of(
          "", "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec");
  private static final List<String> DAYS = List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat");
  private static final Pattern RANGE =
      Pattern.compile("(?:\\*|(\\w+)(?:-(\\w+))?)(?:/([1-9][0-9]?))?");

  /** February 29 can be eight years away. */
  private static final int MAX_DAYS = 8 * 366;

  public CronSchedule {
    if (!value.equals(NEVER)) {
      fields(value);
    }
  }

  /** Returns the last time that is not after the given one. */
  public Optional<Instant> previous(Instant now, ZoneId zone) {
    return days(now, zone, -1)
        .flatMap(times -> times.reversed().stream())
        .filter(time -> !time.isAfter(now))
        .findFirst();
  }

  /** Returns the first time after the given one. */
  public Optional<Instant> next(Instant now, ZoneId zone) {
    return days(now, zone, 1).flatMap(List::stream).filter(now::isBefore).findFirst();
  }

  /** When the clocks change, a skipped time occurs an hour later, and a repeated time once. */
  private Stream<List<Instant>> days(Instant now, ZoneId zone, int direction) {
    if (value.equals(NEVER)) {
      return Stream.empty();
    }
    List<BitSet> fields = fields(value);
    return Stream.iterate(LocalDate.ofInstant(now, zone), day -> day.plusDays(direction))
        .limit(MAX_DAYS)
        .filter(day -> matches(fields, day))
        .map(day ->
            fields.get(1).stream()
                .boxed()
                .flatMap(
                    hour -> fields.get(0).stream().mapToObj(minute -> day.atTime(hour, minute)))
                .map(time -> time.atZone(zone).toInstant())
                .sorted()
                .toList());
  }

  /** As in cron, either kind of day is enough if both are restricted. */
  private static boolean matches(List<BitSet> fields, LocalDate day) {
    boolean ofMonth = fields.get(2).get(day.getDayOfMonth());
    int weekday = day.getDayOfWeek().getValue();
    boolean ofWeek = fields.get(4).get(weekday) || fields.get(4).get(weekday % 7);
    boolean restricted = fields.get(2).cardinality() < 31 && fields.get(4).cardinality() < 8;
    return fields.get(3).get(day.getMonthValue())
        && (restricted ? ofMonth || ofWeek : ofMonth && ofWeek);
  }

  private static List<BitSet> fields(String text) {
    String[] parts =
        MACROS.getOrDefault(text, text).toLowerCase(Locale.ROOT).strip().split(" +", -1);
    if (parts.length != 5) {
      throw invalid(text);
    }
    return List.of(
        field(text, parts[0], 0, 59, List.of()),
        field(text, parts[1], 0, 23, List.of()),
        field(text, parts[2], 1, 31, List.of()),
        field(text, parts[3], 1, 12, MONTHS),
        field(text, parts[4], 0, 7, DAYS));
  }

  private static BitSet field(String text, String field, int min, int max, List<String> names) {
    BitSet values = new BitSet();
    for (String item : field.split(",", -1)) {
      Matcher range = RANGE.matcher(item);
      if (!range.matches()) {
        throw invalid(text);
      }
      int first = number(range.group(1), names, min);
      int last =
          number(
              range.group(2),
              names,
              range.group(1) == null || range.group(3) != null ? max : first);
      if (first < min || last > max || first > last) {
        throw invalid(text);
      }
      for (int i = first; i <= last; i += number(range.group(3), names, 1)) {
        values.set(i);
      }
    }
    return values;
  }

  private static int number(@Nullable String text, List<String> names, int fallback) {
    if (text == null) {
      return fallback;
    }
    return text.matches("[0-9]{1,2}") ? Integer.parseInt(text) : names.indexOf(text);
  }

  private static InvalidValueException invalid(String text) {
    return new InvalidValueException(
        "invalid schedule " + InvalidValueException.quoted(text),
        "use minute, hour, day, month and weekday as in cron, such as \"0 3 * * *\" for 3:00 every day");
  }

  @Override
  public String toString() {
    return value;
  }
}
