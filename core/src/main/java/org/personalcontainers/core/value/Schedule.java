package org.personalcontainers.core.value;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** When a backup, a restore test, a maintenance window or a job is due. */
public record Schedule(CronSchedule cron, TimeZoneName timeZone) {
  /** The clocks of two leaders can differ by this much without repeating a run. */
  private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(5);

  /**
   * What has become due.
   *
   * @param due the last time that has come
   * @param missed the first time that has come, if a later one replaces it
   * @param handled the time to pass to the next check, once the caller has dealt with this one
   */
  public record Check(Optional<Instant> due, Optional<Instant> missed, Instant handled) {}

  /** Returns whether a stored time must come from a clock that was wrong. */
  public static boolean isInFuture(Instant stored, Instant now) {
    return stored.isAfter(now.plus(CLOCK_TOLERANCE));
  }

  /**
   * Returns the times after the handled one. If that is in the future, the schedule starts anew.
   */
  public Check check(Instant handled, Instant now) {
    Optional<Instant> due = previous(now).filter(handled::isBefore);
    return new Check(
        due,
        due.flatMap(last -> next(handled).filter(last::isAfter)),
        due.isPresent() || isInFuture(handled, now) ? now : handled);
  }

  /** Returns the last time that is not after the given one. */
  public Optional<Instant> previous(Instant now) {
    return cron.previous(now, timeZone.id());
  }

  public Optional<Instant> next(Instant after) {
    return cron.next(after, timeZone.id());
  }
}
