package org.personalcontainers.manager.api;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Polls one value for all of its subscribers, and only while it has any. Thread-safe. */
final class SharedPoller<T> {
  /** Reads the value. Can block as long as a long poll. */
  @FunctionalInterface
  interface Source<T> {
    /** Returns empty if the value is not available, which keeps the previous one. */
    Optional<T> poll(Optional<T> previous) throws InterruptedException;
  }

  private final Source<T> source;
  private final Supplier<Duration> interval;
  private volatile Optional<T> latest = Optional.empty();
  private int subscribers;
  private boolean running;

  /**
   * Creates a poller.
   *
   * @param interval the shortest time between the starts of two polls
   */
  SharedPoller(Source<T> source, Supplier<Duration> interval) {
    this.source = source;
    this.interval = interval;
  }

  Optional<T> latest() {
    return latest;
  }

  synchronized void subscribe() {
    subscribers++;
    if (!running) {
      running = true;
      Thread.ofVirtual().name("watch-poller").start(this::run);
    }
  }

  /** The current poll is not interrupted, so a page that is reloaded gets the value at once. */
  synchronized void unsubscribe() {
    subscribers--;
  }

  private void run() {
    while (keepRunning()) {
      try {
        pollAndPause();
      } catch (InterruptedException | RuntimeException e) {
        Thread thread = Thread.currentThread();
        thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
      }
    }
  }

  private void pollAndPause() throws InterruptedException {
    long start = System.nanoTime();
    try {
      source.poll(latest).ifPresent(value -> latest = Optional.of(value));
    } finally {
      Thread.sleep(interval.get().minusNanos(System.nanoTime() - start));
    }
  }

  private synchronized boolean keepRunning() {
    running = subscribers > 0;
    if (!running) {
      latest = Optional.empty();
    }
    return running;
  }
}
