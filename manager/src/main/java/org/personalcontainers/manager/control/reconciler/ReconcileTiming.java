package org.personalcontainers.manager.control.reconciler;

/**
 * The intervals and timeouts of the reconciler, in milliseconds.
 *
 * @param shortObserveTimeout how long a pass waits for a node that has been unreachable for some
 *     time
 * @param observeTimeout how long a pass waits for any node
 * @param minInterval the initial interval between passes; it doubles each time the plan is
 *     unchanged
 * @param maxInterval the maximum interval, until the plan has been unchanged for ten minutes
 * @param idleInterval the interval after that, and when only an external event can change anything;
 *     agents push changes, so polling can be rare
 * @param retryDelay the delay after a failed step
 * @param maxStuckBackoff the limit of the doubling backoff for a step that needs manual action;
 *     exceeded only if nothing else has happened for ten minutes
 */
public record ReconcileTiming(
    long shortObserveTimeout,
    long observeTimeout,
    long minInterval,
    long maxInterval,
    long idleInterval,
    long retryDelay,
    long maxStuckBackoff) {
  /** How long after its last quorum round a leader can dispatch steps. */
  public static final long LEASE_MILLIS = 4_000;

  /** Events within this interval wake the loop only once. */
  static final long DEBOUNCE_MILLIS = 100;

  /** How long a node change waits for the results of steps in flight. */
  static final long BUSY_DEBOUNCE_MILLIS = 1_000;

  /** How long a step result waits for other steps in flight to complete. */
  static final long RESULT_BATCH_MILLIS = 300;

  public static final ReconcileTiming DEFAULT =
      new ReconcileTiming(1_500, 5_000, 250, 5_000, 30_000, 1_000, 10_000);
}
