package org.personalcontainers.manager.control.operation;

import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationTask;

/**
 * Takes one type of operation from phase to phase, where that needs more than a planner has: the
 * stored documents, the health or a clock. It is called for several operations at once.
 */
public interface OperationHandler<T extends OperationTask> {
  /** What an operation is waiting for, which decides how long it may show no progress. */
  enum Wait {
    WORK,
    /** Work that can take hours without visible progress, such as a heal. */
    LENGTHY_WORK,
    /** Another operation, which has its own deadline. */
    TURN
  }

  Class<T> type();

  /** Commits the next phase or the result, if the current phase is complete. */
  Wait advance(RunningOperation running, T task) throws InterruptedException;

  /** Ends an operation that has made no progress. */
  default void fail(RunningOperation running, T task, String cause) throws InterruptedException {
    running.finish(Operation.State.FAILED, cause);
  }
}
