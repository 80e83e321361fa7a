package org.personalcontainers.manager.control.reconciler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.plan.DeferredChange;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.step.StepResult;

/** A fault that lasts for weeks causes very little load. */
final class LongOutageTest {
  private final ReconcilerFixture fixture = new ReconcilerFixture();
  private final ManualReconcilerClock clock = fixture.clock;

  @Test
  void observesEveryHalfMinuteWhileNodeIsOff() {
    fixture.becomeIdleLeader();
    fixture.hangingNode = Optional.of(ReconcilerFixture.PI3);
    DeferredChange.Reason off = new DeferredChange.Reason.Unreachable("powered off");
    fixture.waiting =
        List.of(
            new DeferredChange(
                PlanSubject.Kind.GLUSTER_POOL.unnamed(), Optional.of(ReconcilerFixture.PI3), off));
    fixture.reconciler.wake();
    clock.advance(600_000);
    assertTrue(fixture.passCount() > 80, "polls often at first, because the node may return soon");
    fixture.events.clear();
    clock.advance(3_000_000);
    assertEquals(
        3_000_000.0 / ReconcileTiming.DEFAULT.idleInterval(), (double) fixture.passCount(), 10.0);
    fixture.events.clear();
    fixture.reconciler.wake();
    clock.advance(
        ReconcileTiming.DEBOUNCE_MILLIS + ReconcileTiming.DEFAULT.shortObserveTimeout() + 10);
    assertEquals(1, fixture.passCount());
  }

  @Test
  void writesEveryFewMinutesWhileStepIsBlocked() {
    fixture.becomeIdleLeader();
    fixture.steps = List.of(ReconcilerFixture.HOSTS);
    fixture.reconciler.wake();
    StepResult blocked = new StepResult.Blocked("broken", "fix it");
    for (int second = 0; second < 7_200; second++) {
      clock.advance(1_000);
      fixture.dispatchCalls.forEach(call -> call.callback().accept(blocked));
      fixture.dispatchCalls.clear();
      if (second == 3_600) {
        fixture.events.clear();
      }
    }
    assertTrue(
        fixture.events.stream().filter("round"::equals).count() < 12, fixture.events::toString);
  }
}
