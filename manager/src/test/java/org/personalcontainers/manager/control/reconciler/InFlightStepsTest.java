package org.personalcontainers.manager.control.reconciler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.node.AgentJob;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.manager.control.preview.FreshNodes;

class InFlightStepsTest {
  private static final NodeStep HOSTS =
      new HostStep.WriteHosts(ReconcilerFixture.PI1, new TreeMap<>());
  private static final Fence FENCE = new Fence(1, 1, 1);

  private final ManualReconcilerClock clock = new ManualReconcilerClock();
  private final InFlightSteps inFlight = new InFlightSteps(clock);
  private final Observation.Reachable idle = FreshNodes.observation(ReconcilerFixture.PI1);

  @Test
  void countsPendingStepAsRunningOnItsNode() {
    inFlight.onDispatched(FENCE, HOSTS);
    inFlight.onRoundStart();
    assertEquals(List.of(HOSTS), steps(inFlight.addJobs(ReconcilerFixture.PI1, idle)));
    assertEquals(List.of(), steps(inFlight.addJobs(ReconcilerFixture.PI2, idle)));
  }

  @Test
  void countsStepCompletedDuringRoundOnlyInThatRound() {
    inFlight.onDispatched(FENCE, HOSTS);
    inFlight.onRoundStart();
    inFlight.onResult(HOSTS, new StepResult.Done());
    assertEquals(List.of(HOSTS), steps(inFlight.addJobs(ReconcilerFixture.PI1, idle)));
    inFlight.onRoundStart();
    assertEquals(List.of(), steps(inFlight.addJobs(ReconcilerFixture.PI1, idle)));
  }

  @Test
  void doesNotDuplicateJobReportedByNode() {
    inFlight.onDispatched(FENCE, HOSTS);
    inFlight.onRoundStart();
    Observation.Reachable busy = inFlight.addJobs(ReconcilerFixture.PI1, idle);
    assertEquals(List.of(HOSTS), steps(inFlight.addJobs(ReconcilerFixture.PI1, busy)));
  }

  @Test
  void dropsLostStep() {
    inFlight.onDispatched(FENCE, HOSTS);
    clock.advance(4 * ReconcileTiming.LEASE_MILLIS);
    inFlight.onRoundStart();
    assertEquals(List.of(), steps(inFlight.addJobs(ReconcilerFixture.PI1, idle)));
  }

  @Test
  void tracksTimeOfLastDispatchOrResult() {
    inFlight.onDispatched(FENCE, HOSTS);
    clock.advance(700);
    inFlight.onResult(HOSTS, new StepResult.Done());
    clock.advance(100);
    assertEquals(clock.now() - 100, inFlight.quietSince());
  }

  @Test
  void marksStepUnobservedUnlessItFailed() {
    inFlight.onDispatched(FENCE, HOSTS);
    assertFalse(inFlight.isUnobserved(HOSTS));
    inFlight.onRoundStart();
    assertTrue(inFlight.isUnobserved(HOSTS));
    inFlight.onResult(HOSTS, new StepResult.Done());
    assertTrue(inFlight.isUnobserved(HOSTS));
    inFlight.onRoundStart();
    assertFalse(inFlight.isUnobserved(HOSTS));
    inFlight.onDispatched(FENCE, HOSTS);
    inFlight.onRoundStart();
    inFlight.onResult(HOSTS, new StepResult.Retry("busy"));
    assertFalse(inFlight.isUnobserved(HOSTS));
  }

  private static List<Step> steps(Observation.Reachable observation) {
    return observation.jobs().stream().map(AgentJob::step).toList();
  }
}
