package org.personalcontainers.core.spec.yaml;

import java.util.Optional;
import java.util.function.Function;
import org.personalcontainers.core.spec.BackupSpec;
import org.personalcontainers.core.spec.BackupSpec.Retention;
import org.personalcontainers.core.value.CronSchedule;
import org.personalcontainers.core.value.RepositoryUrl;
import org.personalcontainers.core.value.TimeZoneName;

/** Parses the {@code backup} section. */
final class BackupParser {
  static final String EXAMPLE = "{repository: \"sftp:backup@nas:/backups\"}";
  static final ScalarType<CronSchedule> CRON =
      ScalarTypes.custom("\"0 3 * * *\"", CronSchedule::new).printedAs(cron -> "\"" + cron + "\"");
  static final ScalarType<TimeZoneName> ZONE = ScalarTypes.name("Europe/Berlin", TimeZoneName::new);

  private static final SpecSection<Retention> KEEP_KEYS = new SpecSection<>();
  private static final SpecKey<Integer> DAILY = keep("daily", Retention::daily, "a week");
  private static final SpecKey<Integer> WEEKLY = keep("weekly", Retention::weekly, "a month");
  private static final SpecKey<Integer> MONTHLY =
      keep("monthly", Retention::monthly, "half a year");

  static final SpecSection<BackupSpec> KEYS = new SpecSection<>();
  private static final SpecKey<RepositoryUrl> REPOSITORY =
      KEYS.key(
              "repository",
              ScalarTypes.name("/mnt/nas/backups", RepositoryUrl::new),
              BackupSpec::repository)
          .required();
  private static final SpecKey<CronSchedule> SCHEDULE =
      KEYS.key("schedule", CRON, BackupSpec::schedule).orDefault(BackupSpec.NIGHTLY, "every night");
  private static final SpecKey<CronSchedule> RESTORE_TEST =
      KEYS.key("restore_test", CRON, BackupSpec::restoreTest)
          .orDefault(BackupSpec.WEEKLY, "every week");
  private static final SpecKey<TimeZoneName> TIME_ZONE =
      KEYS.key("time_zone", ZONE, BackupSpec::timeZone)
          .orDefault(TimeZoneName.UTC, "the same on all nodes");
  private static final SpecSection.Nested KEEP =
      KEYS.section("keep", KEEP_KEYS, BackupSpec::keep, "{daily: 7}");
  private static final SpecKey<Boolean> PRUNE =
      KEYS.key("prune", ScalarTypes.bool(), BackupSpec::prune)
          .orDefault(true, "old backups are deleted");
  private static final SpecKey<Boolean> PAUSED =
      KEYS.optionalKey(
          "paused", ScalarTypes.bool(), spec -> Optional.of(true).filter(_ -> spec.paused()));

  private BackupParser() {}

  private static SpecKey<Integer> keep(
      String name, Function<Retention, Integer> getter, String reason) {
    return KEEP_KEYS
        .key(name, ScalarTypes.count("7"), getter)
        .orDefault(getter.apply(Retention.DEFAULT), reason);
  }

  /** An invalid value is recorded as a problem, so its replacement is never used. */
  static Optional<BackupSpec> parse(MappingReader fields) {
    Optional<RepositoryUrl> repository = fields.read(REPOSITORY);
    CronSchedule schedule = fields.read(SCHEDULE).orElse(BackupSpec.NIGHTLY);
    CronSchedule test = fields.read(RESTORE_TEST).orElse(BackupSpec.WEEKLY);
    TimeZoneName zone = fields.read(TIME_ZONE).orElse(TimeZoneName.UTC);
    Retention keep =
        fields
            .read(KEEP)
            .map(it ->
                new Retention(
                    it.read(DAILY).orElse(0),
                    it.read(WEEKLY).orElse(0),
                    it.read(MONTHLY).orElse(0)))
            .orElse(Retention.DEFAULT);
    boolean prune = fields.read(PRUNE).orElse(true);
    boolean paused = fields.read(PAUSED).orElse(false);
    return repository.map(url -> new BackupSpec(url, schedule, test, zone, keep, prune, paused));
  }
}
