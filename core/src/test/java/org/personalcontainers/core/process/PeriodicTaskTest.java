package org.personalcontainers.core.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PeriodicTaskTest {
  private static final Duration NEVER = Duration.ofDays(1);

  private final List<String> log = new CopyOnWriteArrayList<>();
  private final PeriodicTask task = new PeriodicTask("count", Duration.ZERO, log::add);
  private final Semaphore passes = new Semaphore(0);

  @Test
  void wakeStartsTheNextPass() throws InterruptedException {
    try (task) {
      task.repeat(Duration.ZERO, NEVER, passes::release);
      passes.acquire();
      task.wake();
      passes.acquire();
    }
    task.join(NEVER);
    assertEquals(0, passes.availablePermits());
  }

  @Test
  void continuesAfterErrorsAndLogsARepeatedOneOnce() {
    Iterator<String> errors = List.of("a", "a", "b", "", "b").iterator();
    task.repeat(
        Duration.ZERO,
        Duration.ZERO,
        () -> {
          if (!errors.hasNext()) {
            task.stop();
            return;
          }
          String error = errors.next();
          if (!error.isEmpty()) {
            throw new IOException(error);
          }
        });
    task.join(NEVER);
    assertEquals(List.of("cannot count: a", "cannot count: b", "cannot count: b"), log);
  }

  @Test
  void stopLetsThePassFinish() throws InterruptedException {
    Semaphore proceed = new Semaphore(0);
    task.onExit(() -> log.add("exit"))
        .repeat(
            Duration.ZERO,
            Duration.ZERO,
            () -> {
              passes.release();
              proceed.acquire();
              log.add("pass");
            });
    passes.acquire();
    task.stop();
    proceed.release();
    task.join(NEVER);
    assertEquals(List.of("pass", "exit"), log);
  }

  @Test
  void closeInterruptsThePass() throws InterruptedException {
    task.onExit(() -> log.add("exit"))
        .repeat(
            Duration.ZERO,
            Duration.ZERO,
            () -> {
              passes.release();
              new Semaphore(0).acquire();
            });
    passes.acquire();
    task.close();
    task.join(NEVER);
    assertEquals(List.of("exit"), log);
  }
}
