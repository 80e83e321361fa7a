package org.personalcontainers.manager.control.reconciler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.plan.DeferredChange;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.VolumeStep;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.VolumeId;

class StepBackoffTest {
  private static final NodeStep STEP = new HostStep.ConfigureGlusterd(new NodeName("pi1"));

  private static final Step HEAL =
      new VolumeStep.HealVolume(
          new NodeName("pi1"),
          new VolumeName("docker"),
          new VolumeId("b96abf46-f062-4d7c-a8aa-f6d3dd49c6ee"));

  private static final StepResult BLOCKED = new StepResult.Blocked("broken", "fix it");
  private static final long TEN_MINUTES = 600_000;

  private final ManualReconcilerClock clock = new ManualReconcilerClock();
  private final InFlightSteps inFlight = new InFlightSteps(clock);
  private final StepBackoff backoff = new StepBackoff(clock, inFlight);

  private long afterDone(List<Step> steps) {
    return afterDone(steps, STEP);
  }

  private long afterDone(List<Step> steps, Step step) {
    backoff.onPlanned(new Plan(steps, List.of()), 3);
    return backoff.delayAfterDone(step, ReconcileTiming.DEFAULT);
  }

  @Test
  void backsOffCompletedStepThatIsPlannedAgain() {
    assertEquals(0, afterDone(List.of(STEP)));
    assertEquals(200, afterDone(List.of(STEP)));
    assertEquals(400, afterDone(List.of(STEP)));
    for (int attempt = 0; attempt < 20; attempt++) {
      afterDone(List.of(STEP));
    }
    assertEquals(ReconcileTiming.DEFAULT.maxInterval(), afterDone(List.of(STEP)));
    backoff.onPlanned(new Plan(List.of(), List.of()), 3);
    assertEquals(0, afterDone(List.of(STEP)));
  }

  /**
   * For example a heal of a file that cannot be healed. Each attempt writes to every manager's
   * disk.
   */
  @Test
  void defersIneffectiveStepForAsLongAsItHasRepeated() {
    for (int attempt = 0; attempt < 10; attempt++) {
      assertEquals(0, deferralAfterDone(HEAL));
      clock.advance(1_000);
    }
    assertEquals(10_000, deferralAfterDone(HEAL));
    assertEquals(20_000, deferralAfterDone(HEAL));
    assertEquals(40_000, deferralAfterDone(HEAL));
    for (int attempt = 0; attempt < 9; attempt++) {
      deferralAfterDone(HEAL);
    }
    assertEquals(600_000, deferralAfterDone(HEAL));
    backoff.onPlanned(new Plan(List.of(), List.of()), 3);
    assertEquals(0, deferralAfterDone(HEAL));
  }

  /** After a power cut, each step heals some of the files. */
  @Test
  void doesNotDeferHealThatMakesProgress() {
    for (int files = 3_000; files > 0; files -= 60) {
      backoff.onPlanned(new Plan(List.of(HEAL), List.of()), files);
      assertEquals(0, backoff.delayAfterDone(HEAL, ReconcileTiming.DEFAULT));
      clock.advance(1_000);
    }
    for (int attempt = 0; attempt < 11; attempt++) {
      backoff.onPlanned(new Plan(List.of(HEAL), List.of()), 20 + attempt % 2);
      backoff.delayAfterDone(HEAL, ReconcileTiming.DEFAULT);
      clock.advance(1_000);
    }
    assertTrue(
        backoff.isDeferred(HEAL),
        "20 files cannot be healed, and one is occasionally being written");
  }

  /** The same volume start can also be needed for another brick. */
  @Test
  void limitsDeferralOfOtherSteps() {
    for (int attempt = 0; attempt < 40; attempt++) {
      deferralAfterDone(STEP);
      clock.advance(1_000);
    }
    assertEquals(ReconcileTiming.DEFAULT.maxStuckBackoff(), deferralAfterDone(STEP));
  }

  private long deferralAfterDone(Step step) {
    afterDone(List.of(step), step);
    return deferral(step);
  }

  /** Returns for how long the step is deferred. */
  private long deferralAfter(StepResult result) {
    backoff.onPlanned(new Plan(List.of(STEP), List.of()), 3);
    backoff.handleResult(STEP, result, ReconcileTiming.DEFAULT);
    return deferral(STEP);
  }

  private long deferral(Step step) {
    long start = clock.now();
    while (backoff.isDeferred(step)) {
      clock.advance(100);
    }
    return clock.now() - start;
  }

  @Test
  void backsOffRepeatedlyFailingStep() {
    StepResult retry = new StepResult.Retry("the disk is full");
    for (int attempt = 0; attempt < 10; attempt++) {
      assertEquals(0, deferralAfter(retry));
    }
    assertEquals(1_000, deferralAfter(retry));
    assertEquals(2_000, deferralAfter(retry));
    assertEquals(0, deferralAfter(new StepResult.Done()));
    assertEquals(0, deferralAfter(retry));
  }

  @Test
  void keepsCountingFailuresWhenPassSeesTheStepRunning() {
    var running =
        new DeferredChange(
            PlanSubject.Kind.NODE.named("pi1"),
            Optional.empty(),
            new DeferredChange.Reason.Busy(STEP));
    long deferral = 0;
    for (int attempt = 0; attempt < 20; attempt++) {
      backoff.onPlanned(new Plan(List.of(), List.of(running)), 3);
      deferral = deferralAfter(new StepResult.Retry("resize2fs failed"));
    }
    assertEquals(ReconcileTiming.DEFAULT.maxStuckBackoff(), deferral);
  }

  @Test
  void backsOffStepThatIsAlwaysStale() {
    for (int attempt = 0; attempt < 10; attempt++) {
      assertEquals(0, deferralAfter(new StepResult.Stale("not mounted")));
    }
    assertEquals(1_000, deferralAfter(new StepResult.Stale("not mounted")));
  }

  @Test
  void backsOffBlockedStep() {
    assertEquals(1_000, deferralAfter(BLOCKED));
    assertEquals(2_000, deferralAfter(BLOCKED));
    assertEquals(4_000, deferralAfter(BLOCKED));
    for (int attempt = 0; attempt < 20; attempt++) {
      deferralAfter(BLOCKED);
    }
    assertEquals(ReconcileTiming.DEFAULT.maxStuckBackoff(), deferralAfter(BLOCKED));
    assertEquals(0, deferralAfter(new StepResult.Retry("busy")));
    assertEquals(1_000, deferralAfter(BLOCKED));
    backoff.onPlanned(new Plan(List.of(), List.of()), 3);
    assertEquals(1_000, deferralAfter(BLOCKED));
  }

  /** Leaves the step blocked for ten minutes, and then attempts it once more. */
  private void blockForTenMinutes() {
    long elapsed = deferralAfter(BLOCKED);
    clock.advance(TEN_MINUTES - elapsed);
    inFlight.onResult(STEP, BLOCKED);
    backoff.handleResult(STEP, BLOCKED, ReconcileTiming.DEFAULT);
  }

  @Test
  void retriesLongBlockedStepEveryFewMinutes() {
    blockForTenMinutes();
    assertEquals(TEN_MINUTES / 10, deferral(STEP));
    for (int attempt = 0; attempt < 30; attempt++) {
      deferralAfter(BLOCKED);
    }
    assertEquals(TEN_MINUTES, deferralAfter(BLOCKED));
    backoff.onPlanned(new Plan(List.of(STEP, HEAL), List.of()), 3);
    assertTrue(
        deferralAfter(BLOCKED) <= ReconcileTiming.DEFAULT.maxStuckBackoff(),
        "a new plan resets the backoff");
  }

  @Test
  void retriesLongBlockedStepSoonAfterUserChange() {
    blockForTenMinutes();
    backoff.onChangeRequested();
    assertTrue(deferral(STEP) <= ReconcileTiming.DEFAULT.maxStuckBackoff());
    assertTrue(deferralAfter(BLOCKED) <= ReconcileTiming.DEFAULT.maxStuckBackoff());
  }

  @Test
  void retriesLongBlockedStepSoonAfterUnrelatedNodeChange() {
    blockForTenMinutes();
    clock.advance(2_000);
    backoff.onNodeChanged(ReconcileTiming.DEFAULT);
    clock.advance(ReconcileTiming.DEFAULT.maxStuckBackoff());
    assertTrue(backoff.isDeferred(STEP), "the change is only the end of the step's own job");
    backoff.onNodeChanged(ReconcileTiming.DEFAULT);
    assertFalse(backoff.isDeferred(STEP));
    assertTrue(deferralAfter(BLOCKED) <= ReconcileTiming.DEFAULT.maxStuckBackoff());
  }

  @Test
  void usesIdleIntervalAfterTenUnchangedMinutes() {
    Plan plan = new Plan(List.of(STEP), List.of());
    for (long elapsed = 0;
        elapsed < TEN_MINUTES;
        elapsed += ReconcileTiming.DEFAULT.maxInterval()) {
      backoff.onPlanned(plan, 3);
      assertTrue(
          backoff.pollInterval(ReconcileTiming.DEFAULT) <= ReconcileTiming.DEFAULT.maxInterval());
      clock.advance(ReconcileTiming.DEFAULT.maxInterval());
    }
    assertEquals(
        ReconcileTiming.DEFAULT.idleInterval(), backoff.pollInterval(ReconcileTiming.DEFAULT));
    backoff.onPlanned(new Plan(List.of(HEAL), List.of()), 3);
    assertEquals(
        ReconcileTiming.DEFAULT.minInterval(), backoff.pollInterval(ReconcileTiming.DEFAULT));
  }

  /** Each attempt costs an observation of all nodes and a write to every manager's disk. */
  @Test
  void backsOffUnsupportedStep() {
    StepResult tooOld = new StepResult.Unsupported("unknown step");
    assertEquals(1_000, deferralAfter(tooOld));
    assertEquals(2_000, deferralAfter(tooOld));
    for (int attempt = 0; attempt < 20; attempt++) {
      deferralAfter(tooOld);
    }
    assertEquals(ReconcileTiming.DEFAULT.maxStuckBackoff(), deferralAfter(tooOld));
  }
}
