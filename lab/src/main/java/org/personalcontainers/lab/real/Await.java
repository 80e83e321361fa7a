package org.personalcontainers.lab.real;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits for a condition, with a timeout. */
public final class Await {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private static final Duration MAX_POLL_INTERVAL = Duration.ofSeconds(1);

  private Await() {}

  /**
   * Checks an expensive condition less often, because the checks compete with the nodes for the
   * CPU. This extends a wait by at most a tenth.
   */
  public static void until(Duration timeout, String description, BooleanSupplier condition) {
    poll(timeout, POLL_INTERVAL, MAX_POLL_INTERVAL, description, condition);
  }

  /** Polls at a fixed interval. */
  public static void until(
      Duration timeout, Duration interval, String description, BooleanSupplier condition) {
    poll(timeout, interval, interval, description, condition);
  }

  private static void poll(
      Duration timeout,
      Duration minInterval,
      Duration maxInterval,
      String description,
      BooleanSupplier condition) {
    long start = System.nanoTime();
    for (long checkStart = start; !condition.getAsBoolean(); checkStart = System.nanoTime()) {
      long now = System.nanoTime();
      if (now - start > timeout.toNanos()) {
        throw new LabException(
            "timed out after " + timeout.toSeconds() + " s waiting for " + description);
      }
      long pause = Math.min(3 * (now - checkStart), (now - start) / 10);
      sleep(Duration.ofNanos(Math.clamp(pause, minInterval.toNanos(), maxInterval.toNanos())));
    }
    SlowStepLog.ended(start, () -> "waiting for " + description);
  }

  /** Waits for a fixed time, for measurements over a period. */
  public static void elapse(Duration time) {
    long deadline = System.nanoTime() + time.toNanos();
    until(time.plusSeconds(1), "time to pass", () -> System.nanoTime() > deadline);
  }

  private static void sleep(Duration interval) {
    try {
      Thread.sleep(interval);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabException("interrupted while waiting", e);
    }
  }
}
