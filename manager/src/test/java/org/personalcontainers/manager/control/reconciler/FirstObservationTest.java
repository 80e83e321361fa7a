package org.personalcontainers.manager.control.reconciler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests which nodes a new leader waits for before its first plan. */
final class FirstObservationTest {
  private final ReconcilerFixture fixture = new ReconcilerFixture();
  private final ManualReconcilerClock clock = fixture.clock;

  @Test
  void doesNotWaitAgainForNodeThatMissedFencing() {
    fixture.hangingNode = Optional.of(ReconcilerFixture.PI3);
    fixture.reconciler.becomeLeader(7);
    clock.advance(ReconcileTiming.LEASE_MILLIS - 10);
    assertEquals(0, fixture.passCount());
    clock.advance(50);
    assertEquals(1, fixture.passCount());
  }

  @Test
  void waitsNormallyForNodeThatRespondedToFencing() {
    fixture.hangingNode = Optional.of(ReconcilerFixture.PI3);
    fixture.reconciler.becomeLeader(7);
    clock.advance(ReconcileTiming.LEASE_MILLIS / 2 - 10);
    fixture.hangingNode = Optional.of(ReconcilerFixture.PI2);
    clock.advance(
        ReconcileTiming.LEASE_MILLIS / 2 + ReconcileTiming.DEFAULT.shortObserveTimeout() + 100);
    assertEquals(0, fixture.passCount());
    clock.advance(ReconcileTiming.DEFAULT.observeTimeout());
    assertEquals(1, fixture.passCount());
  }

  /**
   * Agents need a second to observe when a node has just failed. That second overlaps the lease.
   */
  @Test
  void observesDuringLeaseButPlansOnlyAfterIt() {
    fixture.hangingNode = Optional.of(ReconcilerFixture.PI3);
    fixture.reconciler.becomeLeader(7);
    clock.advance(ReconcileTiming.LEASE_MILLIS / 2 - 10);
    fixture.agents = ReconcilerFixture.Mode.HANG;
    clock.advance(ReconcileTiming.LEASE_MILLIS / 2 - 50);
    fixture.observeCalls.stream()
        .filter(request -> !request.node().equals(ReconcilerFixture.PI3))
        .forEach(ReconcilerFixture.ObserveCall::respond);
    assertEquals(0, fixture.passCount());
    clock.advance(100);
    assertEquals(1, fixture.passCount());
  }

  @Test
  void givesAgentsTimeAfterSlowQuorumRound() {
    fixture.quorum = ReconcilerFixture.Mode.HANG;
    fixture.agents = ReconcilerFixture.Mode.HANG;
    fixture.reconciler.becomeLeader(7);
    clock.advance(ReconcileTiming.LEASE_MILLIS - 900);
    fixture.quorum = ReconcilerFixture.Mode.RESPOND;
    fixture.pendingCommits.removeFirst().accept(new CommitResult.Committed());
    clock.advance(900 + 100);
    assertEquals(0, fixture.passCount());
  }
}
