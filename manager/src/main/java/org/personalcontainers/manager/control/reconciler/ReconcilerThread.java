package org.personalcontainers.manager.control.reconciler;

import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The single thread that runs the reconciler. */
public final class ReconcilerThread implements ReconcilerClock, Executor, AutoCloseable {
  /**
   * Far more than the observations, steps and commits that can be in flight. Reaching it indicates
   * a bug.
   */
  private static final int MAX_QUEUED_TASKS = 100_000;

  private final ScheduledThreadPoolExecutor executor;
  private final Consumer<RuntimeException> errorHandler;

  /**
   * Creates the thread.
   *
   * @param errorHandler receives, on this thread, any exception that a task throws; the thread
   *     keeps running
   */
  public ReconcilerThread(Consumer<RuntimeException> errorHandler) {
    this.errorHandler = errorHandler;
    this.executor =
        new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().name("reconciler").daemon().factory());
    executor.setRemoveOnCancelPolicy(true);
    executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  @Override
  public long now() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  @Override
  public void schedule(long milliseconds, Runnable task) {
    if (executor.getQueue().size() >= MAX_QUEUED_TASKS) {
      throw new RejectedExecutionException(
          "the reconciler queue is full (" + MAX_QUEUED_TASKS + " tasks)");
    }
    Future<?> _ = executor.schedule(() -> run(task), milliseconds, TimeUnit.MILLISECONDS);
  }

  /** Queues a task from any thread. Does nothing after the thread is closed. */
  @Override
  public void execute(Runnable task) {
    try {
      schedule(0, task);
    } catch (RejectedExecutionException e) {
      if (!executor.isShutdown()) {
        throw e;
      }
    }
  }

  /**
   * Also reports an {@link Error}, because a failure such as running out of threads can be
   * temporary.
   */
  private void run(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException e) {
      errorHandler.accept(e);
    } catch (Error e) {
      errorHandler.accept(new IllegalStateException(e));
    }
  }

  /** Lets the running task finish and discards scheduled tasks. */
  @Override
  public void close() {
    executor.shutdown();
    try {
      executor.awaitTermination(2, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
