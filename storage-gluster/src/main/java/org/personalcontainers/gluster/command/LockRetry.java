package org.personalcontainers.gluster.command;

import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Retries queries that need Gluster's pool-wide lock, which fail when two nodes query at the same
 * time.
 */
public final class LockRetry {
  private static final int MAX_ATTEMPTS = 4;
  private static final long MAX_PAUSE_MILLIS = 250;

  private LockRetry() {}

  /** Retries a few times and returns the last result. */
  public static <T> T run(Supplier<T> query, Predicate<T> isLockConflict) {
    T result = query.get();
    for (int attempt = 1;
        attempt < MAX_ATTEMPTS && isLockConflict.test(result) && pause();
        attempt++) {
      result = query.get();
    }
    return result;
  }

  private static boolean pause() {
    try {
      Thread.sleep(ThreadLocalRandom.current().nextLong(MAX_PAUSE_MILLIS));
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
