package org.personalcontainers.core.status;

import java.time.Duration;

/**
 * Computes the pause after an observation. Observations are slow on a busy node, and without a
 * pause they take the CPU from the volumes and containers that they wait for. Not thread-safe.
 */
public final class ObservationPacer {
  /** A node that is not busy responds within this time. */
  private static final long NORMAL_MILLIS = 250;

  private static final int FACTOR = 3;
  private static final long MAX_PAUSE_MILLIS = 3_000;

  private long previousMillis;

  /** Returns zero unless the previous observation was slow too. One alone does not show load. */
  public Duration pauseAfter(Duration observation) {
    long millis = Math.min(previousMillis, observation.toMillis());
    previousMillis = observation.toMillis();
    return Duration.ofMillis(Math.clamp(FACTOR * (millis - NORMAL_MILLIS), 0, MAX_PAUSE_MILLIS));
  }
}
