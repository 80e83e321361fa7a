package org.personalcontainers.manager.control.request;

import java.util.Optional;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.CommitResult;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;

/** Wraps a change and captures the API error with which it was rejected at commit time. */
final class RejectionCapturingChange implements StateChangeRequest {
  private final StateChangeRequest change;
  private volatile Optional<ApiException> error = Optional.empty();

  RejectionCapturingChange(StateChangeRequest change) {
    this.change = change;
  }

  /** Runs on the reconciler thread and therefore must not throw. */
  @Override
  public Proposal apply(ClusterState state) {
    try {
      Proposal proposal = change.apply(state);
      if (proposal instanceof Proposal.Rejected(String reason)) {
        error = Optional.of(ApiException.conflict(reason, "check the current state and try again"));
      }
      return proposal;
    } catch (ApiException e) {
      error = Optional.of(e);
      return new Proposal.Rejected(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public boolean readsStore() {
    return change.readsStore();
  }

  /** Returns the captured error. If there is none, the change itself was not at fault. */
  ApiException toException(CommitResult.Rejected rejected) {
    return error.orElseGet(() -> ApiException.notCommitted(rejected));
  }
}
