package org.personalcontainers.manager.monitoring.health;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.personalcontainers.core.api.storage.VolumeStatusList.HealProgress;
import org.personalcontainers.core.value.VolumeName;

/** Estimates the speed of heals from recent numbers of pending files. Thread-safe. */
final class HealRateTracker {
  private static final Duration WINDOW = Duration.ofMinutes(1);
  private static final Duration MIN_INTERVAL = Duration.ofSeconds(2);

  /** For each volume, the samples since the number last rose above all others, oldest first. */
  private final Map<VolumeName, Deque<Sample>> samples = new HashMap<>();

  private record Sample(Instant time, int files) {}

  /** Records the number of pending files, and returns the progress unless it is zero. */
  synchronized Optional<HealProgress> update(VolumeName volume, Instant now, int files) {
    if (files == 0) {
      samples.remove(volume);
      return Optional.empty();
    }
    Deque<Sample> recent = samples.computeIfAbsent(volume, _ -> new ArrayDeque<>());
    recent.removeIf(
        sample -> sample.time().isBefore(now.minus(WINDOW)) || sample.time().isAfter(now));
    if (!recent.isEmpty() && files >= recent.getFirst().files()) {
      recent.clear();
    }
    if (recent.isEmpty() || !now.isBefore(recent.getLast().time().plus(MIN_INTERVAL))) {
      recent.addLast(new Sample(now, files));
    }
    int healed = recent.getFirst().files() - files;
    Duration elapsed = Duration.between(recent.getFirst().time(), now);
    Optional<Double> perSecond =
        elapsed.compareTo(MIN_INTERVAL) < 0
            ? Optional.empty()
            : Optional.of(healed * 1000.0 / elapsed.toMillis());
    return Optional.of(
        new HealProgress(
            files,
            perSecond.map(rate -> (long) Math.ceil(rate * 60)),
            perSecond.map(rate -> (long) Math.ceil(files / rate))));
  }
}
