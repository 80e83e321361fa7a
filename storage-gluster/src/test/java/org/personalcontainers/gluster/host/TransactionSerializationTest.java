package org.personalcontainers.gluster.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.process.CommandRunner;

/** Commands and status queries are both Gluster transactions, so they must not overlap. */
class TransactionSerializationTest extends HealthyPoolFixture {
  private final CountDownLatch started = new CountDownLatch(1);
  private final CountDownLatch release = new CountDownLatch(1);
  private final AtomicInteger total = new AtomicInteger();
  private final AtomicInteger active = new AtomicInteger();
  private final AtomicInteger maxActive = new AtomicInteger();

  private static void setOption(GlusterCliAdapter adapter) {
    adapter.set(DOCKERDIR, new TreeMap<>(Map.of("network.ping-timeout", "5")));
  }

  @Test
  void statusWaitsForRunningCommand() throws InterruptedException {
    assertWaits(TransactionSerializationTest::setOption, GlusterCliAdapter::volumes);
  }

  @Test
  void commandWaitsForRunningStatus() throws InterruptedException {
    assertWaits(GlusterCliAdapter::volumes, TransactionSerializationTest::setOption);
  }

  /** Blocks the first operation until the second one waits for the lock or runs concurrently. */
  private void assertWaits(Consumer<GlusterCliAdapter> first, Consumer<GlusterCliAdapter> second)
      throws InterruptedException {
    healthy().respondWithSample("volume set", "done.xml");
    GlusterCliAdapter slow = adapter(this::run, Duration.ZERO, () -> false, LONG_TIMEOUT);
    Thread early = Thread.ofPlatform().start(() -> first.accept(slow));
    assertTrue(started.await(30, TimeUnit.SECONDS));
    Thread late = Thread.ofPlatform().start(() -> second.accept(slow));
    while (maxActive.get() == 1
        && late.isAlive()
        && late.getState() != Thread.State.TIMED_WAITING) {
      Thread.onSpinWait();
    }
    release.countDown();
    early.join();
    late.join();
    assertEquals(List.of(1, 2), List.of(maxActive.get(), total.get()));
  }

  private CommandRunner.Result run(Duration timeout, List<String> args, String input) {
    if (args.contains("set") || args.contains("status")) {
      total.incrementAndGet();
      maxActive.accumulateAndGet(active.incrementAndGet(), Math::max);
      started.countDown();
      awaitRelease();
      active.decrementAndGet();
    }
    return runner.run(timeout, args);
  }

  private void awaitRelease() {
    try {
      release.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
