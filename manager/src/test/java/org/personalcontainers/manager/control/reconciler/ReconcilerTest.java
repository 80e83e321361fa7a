package org.personalcontainers.manager.control.reconciler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.SwarmRecord;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.DeferredChange;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.WriteLedger;

/** Tests the reconciler with all of its dependencies controlled by the test. */
final class ReconcilerTest {
  private static final Fence HIGHER = new Fence(1, 9, 4);

  private final ReconcilerFixture fixture = new ReconcilerFixture();
  private final ManualReconcilerClock clock = fixture.clock;

  @Test
  void newLeaderPlansOnceAllAgentsAreFenced() {
    fixture.steps = List.of(ReconcilerFixture.HOSTS);
    fixture.reconciler.becomeLeader(7);
    clock.advance(1);
    assertEquals(List.of("started 7", "round"), fixture.events);
    assertEquals(3, fixture.observeCalls.size());
    assertEquals(new Fence(1, 7, 1), fixture.observeCalls.getFirst().fence());
    clock.advance(10);
    assertEquals(List.of("started 7", "round", "planned", "round", "dispatched"), fixture.events);
    assertEquals(6, fixture.observeCalls.size());
  }

  @Test
  void newLeaderRetriesFencingAfterFailure() {
    fixture.hangingNode = Optional.of(ReconcilerFixture.PI3);
    fixture.reconciler.becomeLeader(7);
    clock.advance(10);
    fixture
        .observeCalls
        .get(2)
        .callback()
        .accept(new ObserveResult.Failure("unexpected certificate"));
    fixture.hangingNode = Optional.empty();
    assertEquals(0, fixture.passCount());
    clock.advance(200);
    assertEquals(1, fixture.passCount());
  }

  @Test
  void newLeaderWaitsOneLeaseWhenAgentIsNotFenced() {
    fixture.steps = List.of(ReconcilerFixture.HOSTS);
    fixture.hangingNode = Optional.of(ReconcilerFixture.PI3);
    fixture.reconciler.becomeLeader(7);
    clock.advance(10);
    assertEquals(List.of("started 7", "round"), fixture.events);
    assertEquals(3, fixture.observeCalls.size());
    assertEquals(new Fence(1, 7, 1), fixture.observeCalls.getFirst().fence());
    clock.advance(ReconcileTiming.LEASE_MILLIS - 20);
    assertEquals(0, fixture.passCount());
    fixture.hangingNode = Optional.empty();
    clock.advance(30);
    assertEquals(List.of("started 7", "round", "planned", "round", "dispatched"), fixture.events);
    assertEquals(6, fixture.observeCalls.size());
  }

  @Test
  void dispatchDeadlineIsOneLeaseAfterQuorumRound() {
    fixture.becomeIdleLeader();
    fixture.steps = List.of(ReconcilerFixture.HOSTS);
    fixture.quorum = ReconcilerFixture.Mode.HANG;
    fixture.reconciler.wake();
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS + 10);
    long roundStart = clock.now() - 10 + 1;
    clock.advance(700);
    assertEquals(List.of(), fixture.dispatchCalls);
    fixture.pendingCommits.getFirst().accept(new CommitResult.Committed());
    assertEquals(
        roundStart + ReconcileTiming.LEASE_MILLIS, fixture.dispatchCalls.getFirst().deadline());
  }

  @Test
  void dispatchesNothingAfterLateQuorumConfirmation() {
    fixture.becomeIdleLeader();
    fixture.steps = List.of(ReconcilerFixture.HOSTS);
    fixture.quorum = ReconcilerFixture.Mode.HANG;
    fixture.reconciler.wake();
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS + ReconcileTiming.LEASE_MILLIS + 50);
    fixture.quorum = ReconcilerFixture.Mode.RESPOND;
    fixture.pendingCommits.getFirst().accept(new CommitResult.Committed());
    assertEquals(List.of(), fixture.dispatchCalls);
    assertTrue(
        fixture.events.getLast().startsWith("stopped: a majority of the managers did not confirm"),
        fixture.events::toString);
    clock.advance(2 * ReconcileTiming.LEASE_MILLIS + 100);
    assertEquals(1, fixture.dispatchCalls.size());
  }

  @Test
  void recordsIntentBeforeDispatch() {
    fixture.becomeIdleLeader();
    fixture.steps =
        List.of(
            ReconcilerFixture.HOSTS,
            new WriteLedger(new LedgerEntry.SwarmPending(ReconcilerFixture.PI1)));
    fixture.reconciler.wake();
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS + 10);
    assertEquals(List.of("planned", "commit", "planned", "dispatched"), fixture.events);
    assertEquals(
        new SwarmRecord.Pending(ReconcilerFixture.PI1),
        fixture.state.orElseThrow().ledger().swarm());
  }

  @Test
  void reloadsStateAfterUnknownCommit() {
    fixture.becomeIdleLeader();
    fixture.steps = List.of(new WriteLedger(new LedgerEntry.SwarmPending(ReconcilerFixture.PI1)));
    fixture.commitResult = new CommitResult.Unknown("timeout");
    fixture.reconciler.wake();
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS + 10);
    assertTrue(fixture.events.getLast().contains("been saved: timeout"), fixture.events::toString);
    fixture.commitResult = new CommitResult.Committed();
    fixture.steps = List.of();
    ClusterState later = fixture.state.orElseThrow();
    fixture.state = Optional.of(later.withSpec(later.spec()));
    clock.advance(2 * ReconcileTiming.LEASE_MILLIS + 100);
    assertEquals(2, fixture.reconciler.lastPass().orElseThrow().state().ledger().revision());
  }

  @Test
  void stopsOnHigherFenceDuringObservation() {
    fixture.becomeIdleLeader();
    fixture.steps = List.of(ReconcilerFixture.HOSTS);
    fixture.agents = ReconcilerFixture.Mode.HANG;
    fixture.reconciler.wake();
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS + 10);
    fixture.observeCalls.get(1).respond(HIGHER);
    fixture.observeCalls.get(0).respond();
    fixture.observeCalls.get(2).respond();
    clock.advance(ReconcileTiming.LEASE_MILLIS - 1);
    assertEquals(List.of(), fixture.dispatchCalls);
    assertTrue(fixture.events.getFirst().contains("has seen a newer"), fixture.events::toString);
  }

  @Test
  void ignoresResponseToEarlierRound() {
    fixture.becomeIdleLeader();
    fixture.agents = ReconcilerFixture.Mode.HANG;
    fixture.reconciler.wake();
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS + 10);
    ReconcilerFixture.ObserveCall early = fixture.observeCalls.get(2);
    fixture.observeCalls.get(0).respond();
    fixture.observeCalls.get(1).respond();
    clock.advance(ReconcileTiming.DEFAULT.observeTimeout());
    assertInstanceOf(Observation.Unreachable.class, fixture.observationOf(ReconcilerFixture.PI3));
    fixture.reconciler.wake();
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS + 10);
    early.respond();
    clock.advance(ReconcileTiming.DEFAULT.observeTimeout());
    assertInstanceOf(Observation.Unreachable.class, fixture.observationOf(ReconcilerFixture.PI3));
  }

  @Test
  void waitsLongerForRecentlyReachableNode() {
    fixture.becomeIdleLeader();
    fixture.hangingNode = Optional.of(ReconcilerFixture.PI3);
    fixture.reconciler.wake();
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS + ReconcileTiming.DEFAULT.observeTimeout() - 50);
    assertEquals(0, fixture.passCount());
    clock.advance(100);
    assertEquals(1, fixture.passCount());
    fixture.events.clear();
    clock.advance(
        4
            * (ReconcileTiming.DEFAULT.shortObserveTimeout()
                + ReconcileTiming.DEFAULT.idleInterval()));
    assertEquals(4, fixture.passCount());
  }

  @Test
  void doesNotWaitForNodeThatFailed() {
    fixture.becomeIdleLeader();
    fixture.agents = ReconcilerFixture.Mode.HANG;
    fixture.reconciler.wake();
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS + 10);
    fixture.observeCalls.get(0).respond();
    fixture.observeCalls.get(1).respond();
    fixture.observeCalls.get(2).callback().accept(new ObserveResult.Failure("connection refused"));
    assertEquals(1, fixture.passCount());
    Observation pi3 = fixture.observationOf(ReconcilerFixture.PI3);
    assertEquals("connection refused", ((Observation.Unreachable) pi3).reason());
  }

  @Test
  void debouncesWakeups() {
    fixture.becomeIdleLeader();
    for (int i = 0; i < 9; i++) {
      fixture.reconciler.wake();
      clock.advance(10);
    }
    assertEquals(0, fixture.passCount());
    clock.advance(20);
    assertEquals(1, fixture.passCount());
    clock.advance(ReconcileTiming.DEFAULT.idleInterval() - 100);
    assertEquals(1, fixture.passCount());
  }

  @Test
  void delaysWakeupWhileStepIsInFlight() {
    fixture.becomeIdleLeader();
    fixture.steps = List.of(ReconcilerFixture.HOSTS);
    fixture.reconciler.wake();
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS + 10);
    fixture.reconciler.wake();
    clock.advance(ReconcileTiming.BUSY_DEBOUNCE_MILLIS - 20);
    assertEquals(1, fixture.passCount());
    clock.advance(40);
    assertEquals(2, fixture.passCount());
  }

  @Test
  void pollsWithBackoffWhileWaiting() {
    fixture.becomeIdleLeader();
    fixture.waiting =
        List.of(
            new DeferredChange(
                PlanSubject.Kind.GLUSTER_POOL.unnamed(),
                Optional.empty(),
                new DeferredChange.Reason.Prerequisite("a peer")));
    fixture.reconciler.wake();
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS + 10);
    clock.advance(4_000);
    assertEquals(5, fixture.passCount());
    clock.advance(60_000);
    assertEquals(5 + 12.0, (double) fixture.passCount(), 1.0);
  }

  @Test
  void keepsWakeupDuringObservation() {
    fixture.becomeIdleLeader();
    fixture.agents = ReconcilerFixture.Mode.HANG;
    fixture.reconciler.wake();
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS);
    fixture.reconciler.wake();
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS + 10);
    fixture.agents = ReconcilerFixture.Mode.RESPOND;
    List.copyOf(fixture.observeCalls).forEach(ReconcilerFixture.ObserveCall::respond);
    clock.advance(50);
    assertEquals(2, fixture.passCount());
  }

  @Test
  void skipsQuorumRoundWhileAllStepsAreDeferred() {
    fixture.becomeIdleLeader();
    fixture.steps = List.of(ReconcilerFixture.HOSTS);
    fixture.reconciler.wake();
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS + 10);
    fixture.dispatchCalls.getFirst().callback().accept(new StepResult.Blocked("broken", "fix it"));
    clock.advance(ReconcileTiming.DEFAULT.retryDelay() + 10);
    fixture.dispatchCalls.getLast().callback().accept(new StepResult.Blocked("broken", "fix it"));
    fixture.events.clear();
    clock.advance(ReconcileTiming.DEFAULT.retryDelay() + 10);
    assertEquals(List.of("planned"), fixture.events);
    clock.advance(ReconcileTiming.DEFAULT.maxInterval());
    assertEquals(List.of("planned", "planned", "round", "dispatched"), fixture.events);
  }

  @Test
  void continuesImmediatelyAfterSuccessAndLaterAfterFailure() {
    fixture.becomeIdleLeader();
    fixture.steps = List.of(ReconcilerFixture.HOSTS);
    fixture.reconciler.wake();
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS + 10);
    fixture.dispatchCalls.getFirst().callback().accept(new StepResult.Retry("busy"));
    clock.advance(ReconcileTiming.DEFAULT.retryDelay() - 50);
    assertEquals(1, fixture.passCount());
    clock.advance(100);
    assertEquals(2, fixture.passCount());
    fixture.dispatchCalls.get(1).callback().accept(new StepResult.Done());
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS + 50);
    assertEquals(3, fixture.passCount());
  }
}
