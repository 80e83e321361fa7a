package org.personalcontainers.agent.status;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.personalcontainers.core.status.Fact;

/**
 * Queries one fact asynchronously, with a timeout. A query that timed out is not repeated until it
 * returns, so hung queries do not pile up.
 */
final class FactProbe<T> {
  private final String source;
  private final Duration timeout;
  private final Executor executor;
  private final Supplier<Fact<T>> query;
  private CompletableFuture<Fact<T>> pending =
      CompletableFuture.completedFuture(Fact.unknown("not observed yet"));
  private boolean hasTimedOut;

  FactProbe(String source, Duration timeout, Executor executor, Supplier<Fact<T>> query) {
    this.source = source;
    this.timeout = timeout;
    this.executor = executor;
    this.query = query;
  }

  /**
   * Starts a query. The returned supplier waits for the result of this query until the timeout
   * expires.
   */
  Supplier<Fact<T>> start() {
    hasTimedOut = false;
    if (!pending.isDone()) {
      return this::timedOut;
    }
    long deadline = System.nanoTime() + timeout.toNanos();
    CompletableFuture<Fact<T>> future = submit();
    pending = future;
    return () -> await(future, deadline);
  }

  /** Returns whether the last result is unknown because the query took too long. */
  boolean hasTimedOut() {
    return hasTimedOut;
  }

  /** Always uses the same message, because a different one would count as a status change. */
  private Fact<T> timedOut() {
    hasTimedOut = true;
    return Fact.unknown(source + " did not respond within " + timeout.toSeconds() + "s");
  }

  /** Any failure completes the future, including a failure to start a thread. */
  private CompletableFuture<Fact<T>> submit() {
    try {
      return CompletableFuture.supplyAsync(query, executor);
    } catch (RuntimeException | Error e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private Fact<T> await(CompletableFuture<Fact<T>> future, long deadline) {
    try {
      return future.get(Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      return timedOut();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Fact.unknown("cannot query " + source + ": the agent is shutting down");
    } catch (ExecutionException e) {
      return Fact.unknown("cannot query " + source + ": internal agent error: " + e.getCause());
    }
  }
}
