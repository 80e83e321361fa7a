package org.personalcontainers.core.compose;

import java.util.Map;
import java.util.Optional;
import org.personalcontainers.core.value.CronSchedule;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.Schedule;
import org.personalcontainers.core.value.TimeZoneName;

/** The two service labels in which the rendered file has the {@code x-schedule} of a service. */
public final class JobSchedule {
  public static final String LABEL = "org.personalcontainers.schedule";
  public static final String ZONE_LABEL = LABEL + ".time-zone";

  private JobSchedule() {}

  public static Optional<Schedule> of(ComposeService service) {
    Map<String, String> labels = service.metadata().deployLabels();
    return Optional.ofNullable(labels.get(LABEL))
        .flatMap(cron ->
            InvalidValueException.ifValid(() ->
                new Schedule(
                    new CronSchedule(cron),
                    new TimeZoneName(labels.getOrDefault(ZONE_LABEL, "UTC")))));
  }
}
