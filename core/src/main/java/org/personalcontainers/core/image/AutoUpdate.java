package org.personalcontainers.core.image;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.personalcontainers.core.value.InvalidValueException;

/**
 * The automatic image updates of a service, which its labels configure.
 *
 * @param interval how often to check the registry, such as {@code 5m}
 */
public record AutoUpdate(UpdatePolicy policy, Optional<String> interval) {
  public static final String LABEL = "org.personalcontainers.auto-update";
  public static final String INTERVAL_LABEL = LABEL + ".interval";

  private static final Duration DEFAULT_INTERVAL = Duration.ofMinutes(15);
  private static final Duration MIN_INTERVAL = Duration.ofSeconds(10);

  public AutoUpdate {
    interval.ifPresent(AutoUpdate::parseInterval);
  }

  /** Returns empty without the label. Throws {@link InvalidValueException} for an invalid value. */
  public static Optional<AutoUpdate> of(Map<String, String> labels) {
    return Optional.ofNullable(labels.get(LABEL))
        .map(text ->
            new AutoUpdate(
                UpdatePolicy.parse(text), Optional.ofNullable(labels.get(INTERVAL_LABEL))));
  }

  public static Duration parseInterval(String text) {
    Duration duration =
        text.matches("([0-9]{1,4}h)?([0-9]{1,4}m)?([0-9]{1,4}s)?") && !text.isEmpty()
            ? Duration.parse("PT" + text)
            : Duration.ZERO;
    if (duration.compareTo(MIN_INTERVAL) < 0) {
      throw new InvalidValueException(
          "invalid update interval " + InvalidValueException.quoted(text),
          "use a duration of at least 10s, such as 5m or 24h");
    }
    return duration;
  }

  public Duration checkInterval() {
    return interval.map(AutoUpdate::parseInterval).orElse(DEFAULT_INTERVAL);
  }

  public Map<String, String> labels() {
    Map<String, String> labels = new TreeMap<>(Map.of(LABEL, policy.label()));
    interval.ifPresent(text -> labels.put(INTERVAL_LABEL, text));
    return labels;
  }
}
