package org.personalcontainers.gluster.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests that commands run one at a time. */
class GlusterLockTest {
  @Test
  void runsAllTasksOneAtATime() {
    GlusterLock lock = new GlusterLock(Duration.ofSeconds(30));
    AtomicInteger active = new AtomicInteger();
    AtomicInteger maxActive = new AtomicInteger();
    AtomicInteger done = new AtomicInteger();
    try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
      IntStream.range(0, 50)
          .forEach(_ ->
              executor.execute(() ->
                  lock.withLock(
                      () -> {
                        maxActive.accumulateAndGet(active.incrementAndGet(), Math::max);
                        Thread.onSpinWait();
                        active.decrementAndGet();
                        return done.incrementAndGet();
                      },
                      String::length)));
    }
    assertEquals(List.of(1, 50), List.of(maxActive.get(), done.get()));
  }

  @Test
  void returnsFallbackOnTimeout() throws InterruptedException {
    GlusterLock lock = new GlusterLock(Duration.ofMillis(20));
    CountDownLatch inside = new CountDownLatch(1);
    CountDownLatch leave = new CountDownLatch(1);
    try (ExecutorService other = Executors.newVirtualThreadPerTaskExecutor()) {
      other.execute(() ->
          lock.withLock(
              () -> {
                inside.countDown();
                return await(leave);
              },
              reason -> reason));
      inside.await();
      assertEquals(
          "another Gluster command is still running on this node",
          lock.withLock(() -> "acquired", reason -> reason));
      leave.countDown();
    }
    assertEquals("acquired", lock.withLock(() -> "acquired", reason -> reason));
  }

  private static String await(CountDownLatch latch) {
    try {
      latch.await();
      return "left";
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "interrupted";
    }
  }
}
