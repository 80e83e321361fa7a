package org.personalcontainers.gluster.heal;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.personalcontainers.core.status.Fact;

/**
 * Counts a volume's files pending heal in the background. Counting thousands of files takes minutes
 * and must not block the rest of the volume's status. Runs one count at a time. Not thread-safe.
 */
public final class AsyncHealCount {
  /** Much longer than a count with no pending files, and shorter than the observation timeout. */
  public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(3);

  private static final Executor THREADS = Thread::startVirtualThread;

  private final Duration timeout;
  private CompletableFuture<Fact<Integer>> count =
      CompletableFuture.completedFuture(
          Fact.unknown("files pending heal have not been counted yet"));

  private volatile int last;

  /**
   * Creates a counter.
   *
   * @param timeout how long a caller waits for the count that it started
   */
  public AsyncHealCount(Duration timeout) {
    this.timeout = timeout;
  }

  /**
   * Does not wait for an earlier count that is still running, because its result can be outdated.
   */
  public Supplier<Fact<Integer>> start(Supplier<Fact<Integer>> query) {
    if (!count.isDone()) {
      return this::lastKnown;
    }
    count = CompletableFuture.supplyAsync(() -> remember(query.get()), THREADS);
    CompletableFuture<Fact<Integer>> result =
        count.copy().completeOnTimeout(lastKnown(), timeout.toMillis(), TimeUnit.MILLISECONDS);
    return result::join;
  }

  private Fact<Integer> remember(Fact<Integer> result) {
    result.ifKnown().ifPresent(pending -> last = pending);
    return result;
  }

  /** A positive count stays valid until the next count ends. A count of zero does not. */
  public Fact<Integer> lastKnown() {
    int pending = last;
    return pending > 0
        ? Fact.known(pending)
        : Fact.unknown("files pending heal are still being counted");
  }
}
