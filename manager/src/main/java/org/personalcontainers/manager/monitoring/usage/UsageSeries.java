package org.personalcontainers.manager.monitoring.usage;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.ClusterUsage;

/** The average usage of one node or service in each step. 24 hours take 1.2 KB per quantity. */
final class UsageSeries {
  static final Duration STEP = Duration.ofMinutes(5);
  private static final int STEPS = (int) Duration.ofHours(24).dividedBy(STEP);

  static final Duration RECENT_STEP = Duration.ofMinutes(1);
  private static final int RECENT_STEPS = 60;
  private static final int CPU = 0;
  private static final int MEMORY = 1;
  private static final int DISK = 2;
  private static final int TEMPERATURE = 3;

  /** One ring buffer for each quantity. NaN marks a missing value. */
  private final float[][] averages;

  /** The number of values of each quantity in the newest step. */
  private final int[] counts;

  private final long stepSeconds;
  private final int steps;
  private long newestStep;

  private UsageSeries(int quantities, Duration step, int steps) {
    this.stepSeconds = step.toSeconds();
    this.steps = steps;
    this.averages = new float[quantities][steps];
    this.counts = new int[quantities];
    Arrays.stream(averages).forEach(ring -> Arrays.fill(ring, Float.NaN));
  }

  static UsageSeries forNode() {
    return new UsageSeries(TEMPERATURE + 1, STEP, STEPS);
  }

  static UsageSeries forLastHour() {
    return new UsageSeries(TEMPERATURE + 1, RECENT_STEP, RECENT_STEPS);
  }

  static UsageSeries forService() {
    return new UsageSeries(MEMORY + 1, STEP, STEPS);
  }

  void add(Instant time, ClusterUsage.Machine machine) {
    advanceTo(step(time));
    add(CPU, machine.cpuMillicores());
    add(MEMORY, machine.memoryUsedBytes());
    add(DISK, machine.diskUsedBytes());
    machine.temperatureCelsius().ifPresent(celsius -> add(TEMPERATURE, celsius.longValue()));
  }

  void add(Instant time, ClusterUsage.Service service) {
    advanceTo(step(time));
    add(CPU, service.cpuMillicores());
    add(MEMORY, service.memoryUsedBytes());
  }

  private void add(int quantity, long value) {
    int count = ++counts[quantity];
    float average = count == 1 ? 0 : averages[quantity][index(newestStep)];
    averages[quantity][index(newestStep)] = average + ((float) value - average) / count;
  }

  /** Clears the steps in between. If the clock was set back, those are the ones in the future. */
  private void advanceTo(long step) {
    long first = Math.min(step, newestStep) + 1;
    for (long i = 0; i < Math.min(Math.abs(step - newestStep), steps); i++) {
      for (float[] ring : averages) {
        ring[index(first + i)] = Float.NaN;
      }
      Arrays.fill(counts, 0);
    }
    newestStep = step;
  }

  boolean isExpired(Instant now) {
    return Math.abs(step(now) - newestStep) >= steps;
  }

  List<ClusterUsage.Point> points(Instant now) {
    List<ClusterUsage.Point> points = new ArrayList<>();
    for (long step = Math.max(step(now), newestStep) - steps + 1; step <= newestStep; step++) {
      Optional<Long> cpu = value(CPU, step);
      if (cpu.isPresent()) {
        points.add(
            new ClusterUsage.Point(
                Instant.ofEpochSecond(step * stepSeconds),
                cpu.get(),
                value(MEMORY, step).orElseThrow(),
                value(DISK, step),
                value(TEMPERATURE, step).map(Long::intValue)));
      }
    }
    return points;
  }

  private Optional<Long> value(int quantity, long step) {
    double value = quantity < averages.length ? averages[quantity][index(step)] : Double.NaN;
    return Double.isNaN(value) ? Optional.empty() : Optional.of(Math.round(value));
  }

  private long step(Instant time) {
    return time.getEpochSecond() / stepSeconds;
  }

  private int index(long step) {
    return Math.floorMod(step, steps);
  }
}
