package org.personalcontainers.core.compose;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.personalcontainers.core.spec.CronSchedule;
import org.personalcontainers.core.spec.InvalidValueException;
import org.personalcontainers.core.spec.TimeZoneName;

/** When a service with {@code x-schedule} runs. The rendered file has it in two service labels. */
public record JobSchedule(CronSchedule cron, TimeZoneName timeZone) {
  public static final String LABEL = "org.personalcontainers.schedule";
  public static final String ZONE_LABEL = LABEL + ".time-zone";

  public static Optional<JobSchedule> of(ComposeService service) {
    Map<String, String> labels = service.metadata().deployLabels();
    return Optional.ofNullable(labels.get(LABEL))
        .flatMap(
            cron ->
                InvalidValueException.ifValid(
                    () ->
                        new JobSchedule(
                            new CronSchedule(cron),
                            new TimeZoneName(labels.getOrDefault(ZONE_LABEL, "UTC")))));
  }

  public Optional<Instant> next(Instant after) {
    return cron.next(after, timeZone.id());
  }
}
