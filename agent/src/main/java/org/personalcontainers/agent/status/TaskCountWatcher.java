package org.personalcontainers.agent.status;

import java.time.Duration;
import java.util.function.Supplier;

/**
 * Polls the task counts while services are converging, and wakes the status poller when they
 * change. Swarm sends no events for tasks on other nodes. A count costs one API request, whereas a
 * full observation starts several processes.
 *
 * @param taskCounts returns the task counts; results are compared with equals
 */
public record TaskCountWatcher(StatusPoller poller, Supplier<?> taskCounts) {
  private static final Duration MIN_INTERVAL = Duration.ofMillis(200);
  private static final Duration MAX_INTERVAL = Duration.ofSeconds(10);

  /**
   * The poll interval is the elapsed time divided by this, which limits the relative delay for a
   * waiting client.
   */
  private static final int BACKOFF_DIVISOR = 10;

  /**
   * Polling continues this long after the last change, because a task can exit right after it
   * starts.
   */
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(3);

  /** Runs until the thread is interrupted. */
  public void run() {
    try {
      while (!Thread.currentThread().isInterrupted()) {
        poller.awaitUnconverged();
        watch();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void watch() throws InterruptedException {
    Object last = taskCounts.get();
    long startedAt = System.nanoTime();
    long changedAt = startedAt;
    while (poller.hasUnconvergedServices() || elapsedSince(changedAt).compareTo(GRACE_PERIOD) < 0) {
      Thread.sleep(interval(elapsedSince(startedAt)));
      Object current = taskCounts.get();
      if (!current.equals(last)) {
        last = current;
        changedAt = System.nanoTime();
        poller.wake();
      }
    }
  }

  private static Duration elapsedSince(long since) {
    return Duration.ofNanos(System.nanoTime() - since);
  }

  /** The interval grows, so that a crash-looping service is not polled at a high rate forever. */
  static Duration interval(Duration elapsed) {
    Duration fraction = elapsed.dividedBy(BACKOFF_DIVISOR);
    Duration atLeast = fraction.compareTo(MIN_INTERVAL) < 0 ? MIN_INTERVAL : fraction;
    return atLeast.compareTo(MAX_INTERVAL) > 0 ? MAX_INTERVAL : atLeast;
  }
}
