package org.personalcontainers.agent.backup;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.transport.disk.IoErrorText;
import org.personalcontainers.transport.http.AgentErrorException;

/**
 * Runs reads of the repository one at a time. A read that outlasts its request continues. Its
 * result is kept for a while, because the repeated request can have to wait for a further read.
 * Thread-safe.
 */
final class SlowReads {
  private static final int MAX_READS = 16;

  private final Duration timeout;
  private final Semaphore running = new Semaphore(1, true);
  private final Map<Object, Read> reads = new ConcurrentHashMap<>();

  private static final class Read extends CompletableFuture<Object> {
    private volatile boolean isSlow;
  }

  SlowReads(Duration timeout) {
    this.timeout = timeout;
  }

  /**
   * Returns the result, or throws with {@link ErrorCode#IN_PROGRESS} after the timeout.
   *
   * @param lifetime how long a result waits for the repeated request
   */
  Object await(Object key, Duration lifetime, Callable<?> read)
      throws IOException, InterruptedException {
    if (reads.size() >= MAX_READS && !reads.containsKey(key)) {
      throw new IOException("restic is busy with other requests");
    }

    Read result = reads.computeIfAbsent(key, _ -> start(key, lifetime, read));
    try {
      return result.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      result.isSlow = true;
      throw new AgentErrorException(ErrorCode.IN_PROGRESS, "the repository is still being read");
    } catch (ExecutionException e) {
      throw new IOException(
          e.getCause() instanceof IOException io ? IoErrorText.of(io) : e.getMessage(), e);
    } finally {
      if (result.isDone() && (!result.isSlow || result.isCompletedExceptionally())) {
        reads.remove(key, result);
      }
    }
  }

  private Read start(Object key, Duration lifetime, Callable<?> read) {
    Read result = new Read();
    Thread.startVirtualThread(() -> {
      running.acquireUninterruptibly();
      try {
        result.complete(read.call());
      } catch (Exception e) {
        result.completeExceptionally(e);
      } finally {
        running.release();
      }
      CompletableFuture.delayedExecutor(lifetime.toMillis(), TimeUnit.MILLISECONDS)
          .execute(() -> reads.remove(key, result));
    });
    return result;
  }
}
