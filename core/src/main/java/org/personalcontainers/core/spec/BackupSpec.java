package org.personalcontainers.core.spec;

import org.personalcontainers.core.value.CronSchedule;
import org.personalcontainers.core.value.RepositoryUrl;
import org.personalcontainers.core.value.Schedule;
import org.personalcontainers.core.value.TimeZoneName;

/**
 * Where and when the cluster makes backups.
 *
 * @param prune whether the cluster deletes old backups; false for an append-only repository
 * @param paused true on a restored cluster until the operator resumes it. Everything that could
 *     interfere with the original cluster waits
 */
public record BackupSpec(
    RepositoryUrl repository,
    CronSchedule schedule,
    CronSchedule restoreTest,
    TimeZoneName timeZone,
    Retention keep,
    boolean prune,
    boolean paused) {
  public static final CronSchedule NIGHTLY = new CronSchedule("0 3 * * *");
  public static final CronSchedule WEEKLY = new CronSchedule("0 4 * * sun");

  /** The numbers of days, weeks and months whose last backup is kept. */
  public record Retention(int daily, int weekly, int monthly) {
    public static final Retention DEFAULT = new Retention(7, 4, 6);
  }

  public static BackupSpec of(RepositoryUrl repository, TimeZoneName zone) {
    return new BackupSpec(repository, NIGHTLY, WEEKLY, zone, Retention.DEFAULT, true, false);
  }

  public Schedule backups() {
    return new Schedule(schedule, timeZone);
  }

  public Schedule restoreTests() {
    return new Schedule(restoreTest, timeZone);
  }

  public BackupSpec with(RepositoryUrl url, boolean prunes, boolean isPaused) {
    return new BackupSpec(url, schedule, restoreTest, timeZone, keep, prunes, isPaused);
  }
}
