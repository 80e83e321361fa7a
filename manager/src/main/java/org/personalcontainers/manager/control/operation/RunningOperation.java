package org.personalcontainers.manager.control.operation;

import java.time.Duration;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.operation.Operations;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.request.ApiContext;

/**
 * An operation as the driver has read it. Each change is one commit, so the next leader continues.
 *
 * @param elapsed how long this leader has seen the operation unchanged, on a monotonic clock
 */
public record RunningOperation(ApiContext context, Operation operation, Duration elapsed) {
  /** Does nothing if the operation has changed, for example because it was canceled. */
  public void commit(StateChangeRequest change) throws InterruptedException {
    context.changeReadingStore(state ->
        state.ledger().operations().all().contains(operation)
            ? change.apply(state)
            : new Proposal.Accepted(state));
  }

  /** Enters the next phase together with a change, unless another operation excludes that phase. */
  public void enter(OperationTask next, StateChangeRequest change) throws InterruptedException {
    Operation advanced = operation.withTask(next);
    commit(state -> {
      Operations operations = state.ledger().operations();
      return !operations.allows(operation, next)
          ? new Proposal.Accepted(state)
          : change.apply(state.with(state.ledger().with(operations.with(advanced))));
    });
  }

  public void enter(OperationTask next) throws InterruptedException {
    enter(next, Proposal.Accepted::new);
  }

  /** Ends the operation together with a change. */
  public void finish(Operation.State result, String message, StateChangeRequest change)
      throws InterruptedException {
    commit(state -> change.apply(finished(state, result, message)));
  }

  public void finish(Operation.State result, String message) throws InterruptedException {
    finish(result, message, Proposal.Accepted::new);
  }

  /** Returns the state in which the operation has ended. */
  public ClusterState finished(ClusterState state, Operation.State result, String message) {
    return state.withFinished(operation, result, message, context.clock().instant());
  }
}
