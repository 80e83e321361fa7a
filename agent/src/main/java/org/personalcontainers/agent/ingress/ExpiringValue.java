package org.personalcontainers.agent.ingress;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.personalcontainers.agent.jobs.MonotonicClock;

/**
 * Caches a value for a short time. Thread-safe: one thread loads the value while the others wait
 * for it.
 */
final class ExpiringValue<T> {
  private final Supplier<T> loader;
  private final Function<T, Duration> timeToLive;
  private final MonotonicClock clock;
  private final ReentrantLock lock = new ReentrantLock();
  private Optional<T> cached = Optional.empty();
  private Duration loadedAt = Duration.ZERO;

  ExpiringValue(Supplier<T> loader, Function<T, Duration> timeToLive, MonotonicClock clock) {
    this.timeToLive = timeToLive;
    this.loader = loader;
    this.clock = clock;
  }

  T get() throws InterruptedException {
    lock.lockInterruptibly();
    try {
      return cached
          .filter(value -> clock.now().minus(loadedAt).compareTo(timeToLive.apply(value)) < 0)
          .orElseGet(this::load);
    } finally {
      lock.unlock();
    }
  }

  /** The age counts from the end of loading, so that waiting threads share this value. */
  private T load() {
    T value = loader.get();
    cached = Optional.of(value);
    loadedAt = clock.now();
    return value;
  }
}
