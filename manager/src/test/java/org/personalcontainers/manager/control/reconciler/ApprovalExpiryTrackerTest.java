package org.personalcontainers.manager.control.reconciler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.ledger.ApprovalId;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.SwarmRecord;
import org.personalcontainers.core.plan.ApprovalIds;
import org.personalcontainers.core.step.BrickStep;
import org.personalcontainers.core.step.BrickStep.ReplaceBrick.Loss;
import org.personalcontainers.core.step.GlusterdStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.core.volume.VolumeId;
import org.personalcontainers.manager.control.preview.FreshNodes;

/** Tests the expiry and consumption of approvals. */
final class ApprovalExpiryTrackerTest {
  private static final ApprovalId APPROVAL = new ApprovalId("0123456789");
  private static final String EXPIRED = "expired: " + APPROVAL;
  private static final PeerId LOST = new PeerId("lost");
  private static final Step RESTORE =
      new GlusterdStep.RestorePeer(ReconcilerFixture.PI2, new PeerId("peer-pi2"), LOST);
  private static final ApprovalId RESTORE_APPROVAL = ApprovalIds.idFor(RESTORE, 1);

  private final ReconcilerFixture fixture = new ReconcilerFixture();
  private final ManualReconcilerClock clock = fixture.clock;

  private static final BrickStep.ReplaceBrick REPLACE_BRICK =
      new BrickStep.ReplaceBrick(
          ReconcilerFixture.PI2,
          new VolumeName("data"),
          new VolumeId("v"),
          brick(1),
          brick(2),
          Loss.REPLICA,
          Optional.empty());

  private static BrickLocation brick(int number) {
    return new BrickLocation(
        ReconcilerFixture.PI2, new HostPath("/bricks"), number, new BrickId("b" + number));
  }

  private void approve(ApprovalId id) {
    fixture.reconciler.request(
        state ->
            new StateChangeRequest.Proposal.Accepted(state.with(state.ledger().withApproval(id))),
        _ -> {});
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS + 50);
  }

  private Set<ApprovalId> storedApprovals() {
    return fixture.state.orElseThrow().ledger().approvals();
  }

  private Set<ApprovalId> plannedApprovals() {
    ReconcilePass pass = fixture.reconciler.lastPass().orElseThrow();
    return pass.input().ledger().approvals();
  }

  @Test
  void expiresAfterFifteenMinutes() {
    fixture.becomeIdleLeader();
    approve(APPROVAL);
    assertEquals(Set.of(APPROVAL), plannedApprovals());
    clock.advance(ApprovalExpiryTracker.VALIDITY_MILLIS - 1_000);
    assertEquals(Set.of(APPROVAL), storedApprovals());
    clock.advance(1_000 + 2 * ReconcileTiming.DEFAULT.idleInterval());
    assertEquals(Set.of(), storedApprovals());
    assertEquals(Set.of(), plannedApprovals());
    assertEquals(1, fixture.events.stream().filter(EXPIRED::equals).count());
  }

  @Test
  void isValidAgainWhenGrantedAgain() {
    fixture.becomeIdleLeader();
    approve(APPROVAL);
    clock.advance(
        ApprovalExpiryTracker.VALIDITY_MILLIS + 2 * ReconcileTiming.DEFAULT.idleInterval());
    approve(APPROVAL);
    clock.advance(ApprovalExpiryTracker.VALIDITY_MILLIS - 1_000);
    assertEquals(Set.of(APPROVAL), plannedApprovals());
  }

  @Test
  void survivesReconcilerRestartInSameProcess() {
    fixture.becomeIdleLeader();
    approve(APPROVAL);
    fixture.reconciler.restartAfterFailure("a task failed");
    clock.advance(3 * ReconcileTiming.LEASE_MILLIS);
    assertEquals(Set.of(APPROVAL), plannedApprovals());
    clock.advance(ApprovalExpiryTracker.VALIDITY_MILLIS);
    assertEquals(Set.of(), storedApprovals());
  }

  /** It may have been granted hours ago, before a power cut. */
  @Test
  void expiresForLeaderThatDidNotSeeGrant() {
    ClusterState state = fixture.state.orElseThrow();
    fixture.state = Optional.of(state.with(state.ledger().withApproval(APPROVAL)));
    fixture.reconciler.becomeLeader(7);
    clock.advance(ReconcileTiming.LEASE_MILLIS + 50);
    assertEquals(Set.of(), storedApprovals());
    assertEquals(Set.of(), plannedApprovals());
    assertTrue(fixture.passCount() > 0, "the leader still reconciles");
  }

  /** Plans a destructive step and approves it. */
  private void approveRestore() {
    fixture.state = Optional.of(ClusterState.initial(FreshNodes.spec(3), ledgerWithPeer(LOST)));
    fixture.becomeIdleLeader();
    approve(RESTORE_APPROVAL);
    fixture.steps = List.of(RESTORE);
    fixture.reconciler.wake();
  }

  /** The commit that consumes the approval completes after the lease has expired. */
  private void consumeAfterLeaseExpired() {
    approveRestore();
    fixture.quorum = ReconcilerFixture.Mode.HANG;
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS + ReconcileTiming.LEASE_MILLIS + 50);
    fixture.quorum = ReconcilerFixture.Mode.RESPOND;
    fixture.pendingCommits.getFirst().accept(new CommitResult.Committed());
    assertEquals(Set.of(), storedApprovals());
  }

  @Test
  void isRestoredWhenStepWasNotDispatched() {
    consumeAfterLeaseExpired();
    clock.advance(3 * ReconcileTiming.LEASE_MILLIS);
    assertEquals(1, fixture.dispatchCalls.size());
  }

  /** Another leader may have obtained and used its own approval in the meantime. */
  @Test
  void isNotRestoredInNewTerm() {
    consumeAfterLeaseExpired();
    fixture.reconciler.becomeLeader(9);
    clock.advance(3 * ReconcileTiming.LEASE_MILLIS);
    assertEquals(List.of(), fixture.dispatchCalls);
  }

  @Test
  void isRestoredWhenLeadershipEndsAfterRetryResult() {
    approveRestore();
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS + 50);
    fixture.dispatchCalls.getFirst().callback().accept(new StepResult.Retry("Gluster is busy"));
    fixture.reconciler.restartAfterFailure("a task failed");
    clock.advance(3 * ReconcileTiming.LEASE_MILLIS);
    assertEquals(2, fixture.dispatchCalls.size());
  }

  @Test
  void isConsumedOnceStepIsDispatched() {
    approveRestore();
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS + 50);
    fixture.reconciler.restartAfterFailure("a task failed");
    clock.advance(3 * ReconcileTiming.LEASE_MILLIS);
    assertEquals(1, fixture.dispatchCalls.size());
  }

  /** Returns the state with which the next pass starts after this step result. */
  private ClusterState stateAfter(ApprovalExpiryTracker approvals, StepResult result) {
    ClusterState used = fixture.state.orElseThrow();
    approvals.track(used.with(used.ledger().withApproval(id(used))));
    approvals.track(used);
    clock.advance(60_000);
    approvals.handleResult(REPLACE_BRICK, result, used);
    return approvals.refresh(used);
  }

  private static ApprovalId id(ClusterState state) {
    return ApprovalIds.idFor(REPLACE_BRICK, state.ledger().revision());
  }

  @Test
  void isRestoredWhenStepMustBeRetried() {
    ApprovalExpiryTracker approvals = new ApprovalExpiryTracker(clock, fixture);
    ClusterState state = stateAfter(approvals, new StepResult.Retry("Gluster is busy"));
    assertEquals(Set.of(id(state)), state.ledger().approvals());
    clock.advance(ApprovalExpiryTracker.VALIDITY_MILLIS - 60_001);
    assertEquals(state, approvals.refresh(state));
    clock.advance(1);
    assertEquals(Set.of(), approvals.refresh(state).ledger().approvals());
  }

  @Test
  void isConsumedOnceStepIsDone() {
    ClusterState state =
        stateAfter(new ApprovalExpiryTracker(clock, fixture), new StepResult.Done());
    assertEquals(Set.of(), state.ledger().approvals());
  }

  /** A step that keeps failing is deferred, and is still approved afterwards. */
  @Test
  void isKeptWhileStepIsDeferred() {
    approveRestore();
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS + 50);
    for (int attempt = 0; attempt < 12; attempt++) {
      fixture.dispatchCalls.getLast().callback().accept(new StepResult.Retry("Gluster is busy"));
      clock.advance(ReconcileTiming.DEFAULT.retryDelay() + 50);
    }
    assertEquals(12, fixture.dispatchCalls.size());
    assertEquals(Set.of(RESTORE_APPROVAL), storedApprovals());
    clock.advance(ReconcileTiming.DEFAULT.maxInterval());
    assertEquals(13, fixture.dispatchCalls.size());
    assertEquals(Set.of(), storedApprovals());
  }

  private static Ledger ledgerWithPeer(PeerId pi2) {
    return new Ledger(
        new ClusterId("test"),
        1,
        new SwarmRecord.NotCreated(),
        new TreeMap<>(Map.of(ReconcilerFixture.PI2, pi2)),
        new TreeMap<>(),
        new TreeMap<>(),
        new TreeSet<>());
  }

  @Test
  void retryDoesNotCreateApproval() {
    ApprovalExpiryTracker approvals = new ApprovalExpiryTracker(clock, fixture);
    ClusterState state = fixture.state.orElseThrow();
    approvals.handleResult(REPLACE_BRICK, new StepResult.Retry("Gluster is busy"), state);
    assertEquals(state, approvals.refresh(state));
  }
}
