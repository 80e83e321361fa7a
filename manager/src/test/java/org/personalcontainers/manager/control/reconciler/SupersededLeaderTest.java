package org.personalcontainers.manager.control.reconciler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.step.Fence;

/**
 * Tests a leader whose fence is lower than its agents' because it was restored from an old disk
 * image.
 */
class SupersededLeaderTest {
  private static final Fence HIGHER = new Fence(1, 9, 4);

  private final ReconcilerFixture fixture = new ReconcilerFixture();
  private final ManualReconcilerClock clock = fixture.clock;

  @Test
  void recordsHigherFenceAndStopsUntilRecovered() {
    fixture.agents = ReconcilerFixture.Mode.HANG;
    fixture.reconciler.becomeLeader(7);
    clock.advance(10);
    fixture.observeCalls.getFirst().respond(HIGHER);
    clock.advance(10 * ReconcileTiming.LEASE_MILLIS);
    assertEquals(Optional.of(HIGHER), fixture.state.orElseThrow().supersededBy());
    assertEquals(0, fixture.passCount());
    fixture.agents = ReconcilerFixture.Mode.RESPOND;
    fixture.reconciler.becomeFollower("another term");
    fixture.reconciler.becomeLeader(12);
    clock.advance(10 * ReconcileTiming.LEASE_MILLIS);
    assertEquals(0, fixture.passCount());
    fixture.state = Optional.of(fixture.state.orElseThrow().withNextEpoch());
    clock.advance(60_000);
    assertTrue(fixture.passCount() > 0, "reconciling resumes after recovery");
    assertEquals(2, fixture.observeCalls.getLast().fence().epoch());
  }

  @Test
  void resumesSoonWhenRecoveredBeforeStopping() {
    fixture.agents = ReconcilerFixture.Mode.HANG;
    fixture.reconciler.becomeLeader(7);
    clock.advance(10);
    fixture.quorum = ReconcilerFixture.Mode.HANG;
    fixture.observeCalls.getFirst().respond(HIGHER);
    clock.advance(100);
    fixture.state = Optional.of(fixture.state.orElseThrow().withNextEpoch());
    fixture.reconciler.request(
        _ -> new StateChangeRequest.Proposal.Rejected("no-op change"), _ -> {});
    fixture.agents = ReconcilerFixture.Mode.RESPOND;
    fixture.quorum = ReconcilerFixture.Mode.RESPOND;
    fixture.pendingCommits.getFirst().accept(new CommitResult.Committed());
    clock.advance(5 * ReconcileTiming.LEASE_MILLIS);
    assertTrue(fixture.passCount() > 0, fixture.events.toString());
  }

  @Test
  void isSupersededByHigherRevisionDespiteNewerTerm() {
    Fence higherRevision = new Fence(1, 3, 4);
    fixture.agents = ReconcilerFixture.Mode.HANG;
    fixture.reconciler.becomeLeader(7);
    clock.advance(10);
    fixture.observeCalls.getFirst().respond(higherRevision);
    clock.advance(10 * ReconcileTiming.LEASE_MILLIS);
    assertEquals(Optional.of(higherRevision), fixture.state.orElseThrow().supersededBy());
    assertEquals(0, fixture.passCount());
  }

  @Test
  void recordsHighestOfSeveralReportedFences() {
    Fence higherEpoch = new Fence(3, 2, 4);
    fixture.agents = ReconcilerFixture.Mode.HANG;
    fixture.reconciler.becomeLeader(7);
    clock.advance(10);
    fixture.observeCalls.get(0).respond(higherEpoch);
    fixture.observeCalls.get(1).respond(HIGHER);
    clock.advance(10 * ReconcileTiming.LEASE_MILLIS);
    assertEquals(Optional.of(higherEpoch), fixture.state.orElseThrow().supersededBy());
  }

  @Test
  void recordsLateReportAfterRestart() {
    fixture.becomeIdleLeader();
    fixture.agents = ReconcilerFixture.Mode.HANG;
    fixture.reconciler.wake();
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS + 10);
    Fence higherRevision = new Fence(1, 3, 4);
    fixture.observeCalls.getFirst().respond(higherRevision);
    clock.advance(10 * ReconcileTiming.LEASE_MILLIS);
    assertEquals(Optional.of(higherRevision), fixture.state.orElseThrow().supersededBy());
    assertEquals(List.of(), fixture.dispatchCalls);
  }

  @Test
  void formerLeaderDoesNotRecordHigherFence() {
    fixture.agents = ReconcilerFixture.Mode.HANG;
    fixture.reconciler.becomeLeader(7);
    clock.advance(10);
    fixture.commitResult = new CommitResult.Rejected("not the leader");
    fixture.observeCalls.getFirst().respond(HIGHER);
    clock.advance(100);
    assertEquals(Optional.empty(), fixture.state.orElseThrow().supersededBy());
    assertEquals(
        "stopped: cannot save the cluster state: not the leader", fixture.events.getLast());
  }
}
