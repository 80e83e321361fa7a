package org.personalcontainers.core.process;

import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Repeats a pass on a virtual thread. Logs a repeated error only once. Thread-safe. */
public final class PeriodicTask implements AutoCloseable {
  private final String action;
  private final Duration retryDelay;
  private final Consumer<String> log;
  private final Semaphore wakeups = new Semaphore(0);
  private volatile Optional<Thread> thread = Optional.empty();
  private volatile Runnable cleanup = () -> {};
  private volatile boolean stopped;

  /** One pass. It returns the time until the next one. */
  @FunctionalInterface
  public interface Pass {
    Duration run() throws IOException, InterruptedException;
  }

  /** One pass of a task with a fixed interval. */
  @FunctionalInterface
  public interface FixedPass {
    void run() throws IOException, InterruptedException;
  }

  /**
   * Creates a task that is not started yet.
   *
   * @param action names the thread, and completes the error message "cannot ..."
   * @param retryDelay the time after a failed pass, which {@link #wake} does not shorten
   */
  public PeriodicTask(String action, Duration retryDelay, Consumer<String> log) {
    this.action = action;
    this.retryDelay = retryDelay;
    this.log = log;
  }

  /** Runs the pass now, and then again after each interval. */
  public static PeriodicTask every(
      Duration interval, String action, Consumer<String> log, FixedPass pass) {
    return new PeriodicTask(action, interval, log).repeat(Duration.ZERO, interval, pass);
  }

  /** Sets what runs on the task's thread after its last pass. */
  public PeriodicTask onExit(Runnable last) {
    cleanup = last;
    return this;
  }

  public PeriodicTask repeat(Duration firstDelay, Duration interval, FixedPass pass) {
    return start(
        firstDelay,
        () -> {
          pass.run();
          return interval;
        });
  }

  public PeriodicTask start(Duration firstDelay, Pass pass) {
    thread = Optional.of(Thread.ofVirtual().name(action).start(() -> run(firstDelay, pass)));
    return this;
  }

  private void run(Duration firstDelay, Pass pass) {
    Duration delay = firstDelay;
    String lastError = "";
    try {
      while (awaitNext(delay)) {
        try {
          delay = pass.run();
          lastError = "";
        } catch (IOException | RuntimeException e) {
          String error = "cannot " + action + ": " + Objects.toString(e.getMessage(), e.toString());
          if (!stopped && !error.equals(lastError)) {
            log.accept(error);
          }
          lastError = error;
          Thread.sleep(retryDelay);
          delay = Duration.ZERO;
        }
      }
    } catch (InterruptedException e) {
      // The task was closed.
    } finally {
      cleanup.run();
    }
  }

  private boolean awaitNext(Duration delay) throws InterruptedException {
    if (wakeups.tryAcquire(delay.toNanos(), TimeUnit.NANOSECONDS)) {
      wakeups.drainPermits();
    }
    return !stopped;
  }

  /** Starts the next pass as soon as the current one has ended. Never blocks. */
  public void wake() {
    wakeups.release();
  }

  /** Ends the task after its current pass, which is not interrupted. */
  public void stop() {
    stopped = true;
    wake();
  }

  /** Waits until the task has ended, or until the timeout. */
  public void join(Duration timeout) {
    try {
      if (thread.isPresent()) {
        thread.get().join(timeout);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Ends the task and interrupts its current pass. */
  @Override
  public void close() {
    stop();
    thread.ifPresent(Thread::interrupt);
  }
}
