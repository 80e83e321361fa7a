package org.personalcontainers.agent.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.status.Fact;

/** Queries run only when the test runs them. */
class FactProbeTest {
  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private String value = "first";

  private FactProbe<String> probe(Duration timeout) {
    return new FactProbe<>("the daemon", timeout, tasks::add, () -> Fact.known(value));
  }

  @Test
  void returnsTimelyResult() {
    FactProbe<String> probe = probe(Duration.ofSeconds(60));
    Supplier<Fact<String>> pending = probe.start();
    tasks.remove().run();
    assertEquals(Fact.known("first"), pending.get());
    assertFalse(probe.hasTimedOut());
  }

  @Test
  void doesNotRepeatHungQuery() {
    FactProbe<String> probe = probe(Duration.ZERO);
    Fact<String> timedOut = probe.start().get();
    assertTrue(timedOut.toString().contains("did not respond"));
    assertEquals(timedOut, probe.start().get(), "the reason must not change while the query hangs");
    assertEquals(1, tasks.size());
    assertTrue(probe.hasTimedOut());

    tasks.remove().run();
    probe.start();
    assertEquals(1, tasks.size());
  }

  /** The result of an earlier query is out of date. */
  @Test
  void doesNotReuseLateResult() {
    FactProbe<String> probe = probe(Duration.ofSeconds(60));
    probe.start();
    tasks.remove().run();
    value = "second";
    Supplier<Fact<String>> pending = probe.start();
    tasks.remove().run();
    assertEquals(Fact.known("second"), pending.get());
  }

  @Test
  void failedQueryMakesFactUnknown() {
    FactProbe<String> probe =
        new FactProbe<>(
            "the daemon",
            Duration.ofSeconds(60),
            tasks::add,
            () -> {
              throw new IllegalStateException("unexpected");
            });
    Supplier<Fact<String>> pending = probe.start();
    tasks.remove().run();
    assertTrue(pending.get().toString().contains("unexpected"));
  }

  /** The error that the JVM throws when it cannot create a thread. */
  private static OutOfMemoryError noThread() {
    return new OutOfMemoryError("unable to create native thread");
  }

  @Test
  void queriesAgainAfterError() {
    FactProbe<String> probe =
        new FactProbe<>(
            "the daemon",
            Duration.ofSeconds(60),
            tasks::add,
            () -> {
              throw noThread();
            });
    Supplier<Fact<String>> pending = probe.start();
    tasks.remove().run();
    assertTrue(pending.get().toString().contains("native thread"));
    probe.start();
    assertEquals(1, tasks.size());
  }

  @Test
  void rejectedExecutionMakesFactUnknown() {
    FactProbe<String> probe =
        new FactProbe<>(
            "the daemon",
            Duration.ofSeconds(60),
            task -> {
              throw noThread();
            },
            () -> Fact.known(value));
    assertTrue(probe.start().get().toString().contains("native thread"));
    assertTrue(probe.start().get().toString().contains("native thread"));
  }
}
