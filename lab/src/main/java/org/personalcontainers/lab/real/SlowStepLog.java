package org.personalcontainers.lab.real;

import java.util.Locale;
import java.util.function.Supplier;

/** Shows where a test spends its time, if the system property {@value #PROPERTY} is true. */
public final class SlowStepLog {
  public static final String PROPERTY = "lab.logSlowSteps";

  private static final long START_NANOS = System.nanoTime();
  private static final double MIN_SECONDS = 2;

  private SlowStepLog() {}

  /** Prints a command or a wait that has just ended, unless it was short. */
  static void ended(long startNanos, Supplier<String> description) {
    long now = System.nanoTime();
    double seconds = (now - startNanos) / 1e9;
    if (seconds >= MIN_SECONDS && Boolean.getBoolean(PROPERTY)) {
      System.err.printf(
          Locale.ROOT,
          "[at %.0f s, took %.0f s] %s%n",
          (now - START_NANOS) / 1e9,
          seconds,
          description.get().replace('\n', ' '));
    }
  }
}
