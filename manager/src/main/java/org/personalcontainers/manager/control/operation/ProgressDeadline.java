package org.personalcontainers.manager.control.operation;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;
import org.personalcontainers.core.operation.Operation;

/** Notices that an operation makes no progress. All times are from a monotonic clock. */
final class ProgressDeadline {
  /** The tests on real nodes shorten it. */
  private static final Duration TIMEOUT =
      Duration.ofSeconds(Long.getLong("personal-containers.operation-timeout", 900));

  private static final Duration LONG_TIMEOUT = Duration.ofHours(24);
  private static final int REMEMBERED_STATES = 64;

  private final Operation operation;
  private final Duration start;
  private final SequencedSet<Object> seen = new LinkedHashSet<>();
  private Duration lastProgress;
  private Duration lastLengthyWork;

  ProgressDeadline(Operation operation, Duration now) {
    this.operation = operation;
    this.start = now;
    this.lastProgress = now;
    this.lastLengthyWork = now;
  }

  /** Each change of the stored operation begins a new deadline. */
  boolean isFor(Operation current) {
    return operation.equals(current);
  }

  Duration elapsed(Duration now) {
    return now.minus(start);
  }

  /**
   * Returns the timeout that has expired. A state that returns is no progress, so a job that starts
   * again and again does not extend the deadline.
   */
  Optional<Duration> check(Object state, OperationHandler.Wait wait, Duration now) {
    if (seen.add(state) || wait == OperationHandler.Wait.TURN) {
      lastProgress = now;
      lastLengthyWork = now;
    } else if (wait == OperationHandler.Wait.LENGTHY_WORK) {
      lastLengthyWork = now;
    }
    if (seen.size() > REMEMBERED_STATES) {
      seen.removeFirst();
    }
    return now.minus(lastLengthyWork).compareTo(TIMEOUT) > 0
        ? Optional.of(TIMEOUT)
        : Optional.of(LONG_TIMEOUT).filter(limit -> now.minus(lastProgress).compareTo(limit) > 0);
  }
}
