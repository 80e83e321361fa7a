package org.personalcontainers.core.value;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CronScheduleTest {
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 3 * * *       | 2026-01-10T01:59:59Z | 2026-01-09T02:00:00Z | 2026-01-10T02:00:00Z
          0 3 * * *       | 2026-01-10T02:00:00Z | 2026-01-10T02:00:00Z | 2026-01-11T02:00:00Z
          */20 9-10 * * * | 2026-01-10T09:45:00Z | 2026-01-10T09:40:00Z | 2026-01-11T08:00:00Z
          0 4 * * sun     | 2026-01-10T12:00:00Z | 2026-01-04T03:00:00Z | 2026-01-11T03:00:00Z
          0 0 13 * fri    | 2026-01-10T12:00:00Z | 2026-01-08T23:00:00Z | 2026-01-12T23:00:00Z
          30 2 * * *      | 2026-03-29T00:00:00Z | 2026-03-28T01:30:00Z | 2026-03-29T01:30:00Z
          30 2 * * *      | 2026-10-25T00:45:00Z | 2026-10-25T00:30:00Z | 2026-10-26T01:30:00Z
          """)
  void findsTimesAlsoWhenClocksChange(String cron, Instant now, Instant previous, Instant next) {
    assertEquals(Optional.of(previous), new CronSchedule(cron).previous(now, BERLIN));
    assertEquals(Optional.of(next), new CronSchedule(cron).next(now, BERLIN));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "0 3 * *",
        "60 * * * *",
        "* * 0 * *",
        "* * * * funday",
        "5-1 * * * *",
        "*/0 * * * *"
      })
  void refusesInvalidText(String text) {
    assertThrows(InvalidValueException.class, () -> new CronSchedule(text));
  }
}
