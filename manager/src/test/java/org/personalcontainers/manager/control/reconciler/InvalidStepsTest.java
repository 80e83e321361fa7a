package org.personalcontainers.manager.control.reconciler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.SwarmRecord;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.MemberStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.NodeName;

/** Tests a faulty planner that produces an invalid step in every pass. */
class InvalidStepsTest {
  private static final Step UNKNOWN_NODE_STEP =
      new HostStep.WriteHosts(new NodeName("pi9"), new TreeMap<>());

  private final ReconcilerFixture fixture = new ReconcilerFixture();
  private final ManualReconcilerClock clock = fixture.clock;

  private List<NodeStep> dispatched(Step... planned) {
    fixture.becomeIdleLeader();
    fixture.steps = List.of(planned);
    fixture.reconciler.wake();
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS + 10);
    return fixture.dispatchCalls.stream().map(ReconcilerFixture.DispatchCall::step).toList();
  }

  @Test
  void invalidStepDoesNotBlockOthers() {
    assertEquals(
        List.of(ReconcilerFixture.HOSTS), dispatched(UNKNOWN_NODE_STEP, ReconcilerFixture.HOSTS));
    assertEquals(
        List.of("planned", "invalid plan: NOT_IN_SPEC", "round", "dispatched"), fixture.events);
  }

  @Test
  void dispatchesNothingWhenViolationNamesNoStep() {
    Step demotion =
        new MemberStep.DemoteNode(
            ReconcilerFixture.PI1, new SwarmNodeId("member-pi3"), ReconcilerFixture.PI3, 1);
    assertEquals(List.of(), dispatched(ReconcilerFixture.HOSTS, demotion));
    assertEquals(List.of("planned", "invalid plan: EVEN_MANAGERS"), fixture.events);
  }

  @Test
  void skippedStepDoesNotSpeedUpPasses() {
    assertEquals(
        List.of(),
        dispatched(
            UNKNOWN_NODE_STEP,
            new WriteLedger(new LedgerEntry.SwarmPending(ReconcilerFixture.PI1))));
    assertEquals(
        new SwarmRecord.Pending(ReconcilerFixture.PI1),
        fixture.state.orElseThrow().ledger().swarm());
    assertEquals(2, fixture.passCount());
    clock.advance(ReconcileTiming.DEFAULT.maxInterval() - 100);
    assertEquals(2, fixture.passCount());
    clock.advance(200);
    assertEquals(3, fixture.passCount());
  }
}
