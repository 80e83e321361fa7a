package org.personalcontainers.manager.control.reconciler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tasks run one at a time on one thread, even if a task fails. */
final class ReconcilerThreadTest {
  private final BlockingQueue<String> events = new ArrayBlockingQueue<>(100);
  private final ReconcilerThread loop =
      new ReconcilerThread(e -> events.add("error: " + e.getMessage()));

  @AfterEach
  void close() {
    loop.close();
  }

  private String next() throws InterruptedException {
    return String.valueOf(events.poll(10, TimeUnit.SECONDS));
  }

  @Test
  void runsTasksInOrderOnOneThread() throws InterruptedException {
    for (int i = 0; i < 3; i++) {
      String name = "task " + i;
      loop.execute(() -> events.add(name + " on " + Thread.currentThread().getName()));
    }
    assertEquals("task 0 on reconciler", next());
    assertEquals("task 1 on reconciler", next());
    assertEquals("task 2 on reconciler", next());
  }

  @Test
  void runsScheduledTaskAfterDelay() throws InterruptedException {
    loop.schedule(TimeUnit.HOURS.toMillis(1), () -> events.add("an hour later"));
    loop.execute(() -> events.add("immediately"));
    assertEquals("immediately", next());
    long start = loop.now();
    loop.schedule(60, () -> events.add("after " + (loop.now() - start)));
    assertTrue(Long.parseLong(next().replace("after ", "")) >= 59);
  }

  @Test
  void continuesAfterTaskFails() throws InterruptedException {
    loop.execute(() -> {
      throw new IllegalStateException("boom");
    });
    loop.execute(() -> {
      throw new OutOfMemoryError("no thread");
    });
    loop.execute(() -> events.add("next"));
    assertEquals("error: boom", next());
    assertEquals("error: java.lang.OutOfMemoryError: no thread", next());
    assertEquals("next", next());
  }

  @Test
  void ignoresTasksAfterClose() {
    loop.close();
    loop.execute(() -> events.add("never"));
    assertEquals(0, events.size());
  }
}
