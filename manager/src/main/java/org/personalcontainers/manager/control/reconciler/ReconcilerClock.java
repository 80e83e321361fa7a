package org.personalcontainers.manager.control.reconciler;

/** The monotonic clock and scheduler of the reconciler. It is independent of the wall clock. */
public interface ReconcilerClock {
  /** Returns milliseconds since an arbitrary origin. */
  long now();

  /** Runs a task on the reconciler thread after at least the given delay. Never blocks. */
  void schedule(long milliseconds, Runnable task);
}
