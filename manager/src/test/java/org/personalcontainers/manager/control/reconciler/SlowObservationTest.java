package org.personalcontainers.manager.control.reconciler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.step.StepResult;

/** Tests when the next pass starts if the agents respond slowly. */
final class SlowObservationTest {
  private static final long SLOW_MILLIS = 2_000;

  private final ReconcilerFixture fixture = new ReconcilerFixture();
  private final ManualReconcilerClock clock = fixture.clock;

  @BeforeEach
  void startPass() {
    fixture.becomeIdleLeader();
    fixture.agents = ReconcilerFixture.Mode.HANG;
    fixture.reconciler.wake();
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS);
  }

  /** Completes the current pass, during which a node reports a change. */
  private void respondAfter(long milliseconds) {
    assertObserving(true);
    fixture.reconciler.wake();
    clock.advance(milliseconds);
    List<ReconcilerFixture.ObserveCall> calls = List.copyOf(fixture.observeCalls);
    fixture.observeCalls.clear();
    calls.forEach(ReconcilerFixture.ObserveCall::respond);
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS);
  }

  private void assertObserving(boolean expected) {
    assertEquals(expected ? 3 : 0, fixture.observeCalls.size());
  }

  @Test
  void pausesOnlyAfterTwoSlowPassesAndUntilOneIsFast() {
    respondAfter(SLOW_MILLIS);
    respondAfter(SLOW_MILLIS);
    clock.advance(2_800);
    assertObserving(false);
    clock.advance(100);
    respondAfter(100);
    assertObserving(true);
  }

  @Test
  void nodeChangeDoesNotEndPause() {
    respondAfter(SLOW_MILLIS);
    respondAfter(SLOW_MILLIS);
    fixture.reconciler.wake();
    clock.advance(2_800);
    assertObserving(false);
  }

  @Test
  void stepResultEndsPause() {
    respondAfter(SLOW_MILLIS);
    fixture.steps = List.of(ReconcilerFixture.HOSTS);
    respondAfter(SLOW_MILLIS);
    assertObserving(false);
    fixture.dispatchCalls.getFirst().callback().accept(new StepResult.Done());
    clock.advance(1);
    assertObserving(true);
  }

  @Test
  void waitForDeadNodeCausesNoPause() {
    fixture.agents = ReconcilerFixture.Mode.RESPOND;
    fixture.hangingNode = Optional.of(ReconcilerFixture.PI3);
    respondAfter(1);
    for (int pass = 2; pass <= 5; pass++) {
      fixture.reconciler.wake();
      fixture.observeCalls.clear();
      while (fixture.passCount() < pass) {
        clock.advance(10);
      }
      assertObserving(true);
    }
  }
}
