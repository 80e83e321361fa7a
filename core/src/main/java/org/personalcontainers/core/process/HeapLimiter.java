package org.personalcontainers.core.process;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps the heap close to the size of its live data. By itself, the serial collector fills the
 * whole maximum heap, which only a large cluster needs, before it collects the old generation.
 */
public final class HeapLimiter {
  private HeapLimiter() {}

  /** Runs until the thread is interrupted. The first collection frees the memory of the startup. */
  public static void run() {
    long limit = 0;
    while (!Thread.currentThread().isInterrupted()) {
      if (Runtime.getRuntime().totalMemory() > limit) {
        System.gc();
        limit = Runtime.getRuntime().totalMemory() * 6 / 5;
      }
      LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(2));
    }
  }
}
