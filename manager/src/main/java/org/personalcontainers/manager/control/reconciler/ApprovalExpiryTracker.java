package org.personalcontainers.manager.control.reconciler;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.personalcontainers.core.ledger.ApprovalId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.plan.ApprovalIds;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StepResult;

/**
 * Tracks the age of each approval and expires approvals after 15 minutes.
 *
 * <p>The cluster state stores no timestamp, because a wall clock that is adjusted, or that starts
 * in 1970, must not extend an approval. A new leader therefore treats an approval as expired unless
 * this process saw it being granted: it could be hours old.
 */
final class ApprovalExpiryTracker {
  static final long VALIDITY_MILLIS = 15 * 60_000;

  private final ReconcilerClock clock;
  private final ReconcileListener listener;
  private final Map<ApprovalId, Long> grantedAt = new HashMap<>();

  /** The grant times of approvals that a step has consumed. */
  private final Map<ApprovalId, Long> consumed = new HashMap<>();

  /** Consumed approvals whose step was not dispatched or had no effect. */
  private final Set<ApprovalId> unused = new HashSet<>();

  private long term;

  ApprovalExpiryTracker(ReconcilerClock clock, ReconcileListener listener) {
    this.clock = clock;
    this.listener = listener;
  }

  /** Starts a leadership with this state. Other managers may have been leader between two terms. */
  void inherit(long newTerm, ClusterState state) {
    if (newTerm != term) {
      unused.clear();
      term = newTerm;
    }
    long expired = clock.now() - VALIDITY_MILLIS;
    approvals(state).forEach(id -> grantedAt.putIfAbsent(id, expired));
  }

  /**
   * Tracks a state that is about to be committed. Approvals not seen before count as granted now.
   */
  void track(ClusterState state) {
    consumed.putAll(grantedAt);
    consumed.keySet().removeAll(approvals(state));
    consumed.values().removeIf(this::isExpired);
    grantedAt.keySet().retainAll(approvals(state));
    approvals(state).forEach(id -> grantedAt.putIfAbsent(id, clock.now()));
  }

  /**
   * Reserves the approvals that the next commit consumes. That commit may complete too late for the
   * steps to be dispatched.
   */
  void reserve(List<Step> due, ClusterState state) {
    unused.addAll(requiredApprovals(due, state));
  }

  /** Marks the approvals of these steps as used. */
  void markDispatched(List<Step> due, ClusterState state) {
    unused.removeAll(requiredApprovals(due, state));
  }

  /**
   * Makes an approval available again if its step must be retried, for example because Gluster was
   * busy. An approval covers a step, not one attempt. Its expiry time does not change.
   */
  void handleResult(NodeStep step, StepResult result, ClusterState state) {
    if (result instanceof StepResult.Retry) {
      unused.addAll(requiredApprovals(List.of(step), state));
    }
  }

  /**
   * Returns the approvals of the node steps. Ledger-only steps are complete once the state is
   * committed.
   */
  private static Set<ApprovalId> requiredApprovals(List<Step> due, ClusterState state) {
    return StepBackoff.nodeSteps(due).stream()
        .filter(step -> step.needsApproval())
        .map(step -> ApprovalIds.idFor(step, state.ledger().revision()))
        .collect(Collectors.toSet());
  }

  private boolean isExpired(long grantTime) {
    return clock.now() - grantTime >= VALIDITY_MILLIS;
  }

  /** Returns the state with expired approvals removed and unused approvals restored. */
  ClusterState refresh(ClusterState state) {
    track(state);
    Ledger ledger = state.ledger();
    for (ApprovalId id : approvals(state)) {
      if (isExpired(grantedAt.getOrDefault(id, 0L))) {
        ledger = ledger.withoutApproval(id);
        listener.onApprovalExpired(id);
      }
    }
    unused.retainAll(consumed.keySet());
    for (ApprovalId id : unused) {
      grantedAt.put(id, consumed.getOrDefault(id, 0L));
      ledger = ledger.withApproval(id);
    }
    return state.with(ledger);
  }

  private static Set<ApprovalId> approvals(ClusterState state) {
    return state.ledger().approvals();
  }
}
