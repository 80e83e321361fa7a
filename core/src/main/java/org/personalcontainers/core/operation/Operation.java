package org.personalcontainers.core.operation;

import java.time.Instant;
import java.util.Optional;

/**
 * Long-running work that the planner carries out over many passes.
 *
 * @param requestedBy the user, or {@link #SPEC} if a planner started it
 * @param message the result, or why it failed
 * @param revision the spec revision at the last change of the state
 * @param retried whether the user has allowed the planner to start the task again
 * @param approved whether the operator has approved its destructive steps
 * @param startedAt set by the leader when it commits the operation; planners must not use it
 */
public record Operation(
    OperationId id,
    OperationTask task,
    State state,
    String requestedBy,
    Optional<String> message,
    long revision,
    boolean retried,
    boolean approved,
    Optional<Instant> startedAt,
    Optional<Instant> finishedAt) {
  /** The requester of operations that follow from the spec. */
  public static final String SPEC = "cluster.yml";

  /** Every state except {@code RUNNING} is final. */
  public enum State {
    RUNNING,
    SUCCEEDED,
    FAILED,
    CANCELED
  }

  public boolean isRunning() {
    return state == State.RUNNING;
  }

  /**
   * Returns whether this operation makes an earlier one irrelevant: it repeats its task, or has
   * deleted its volume. The work of an approved operation may have destroyed data, so an attempt
   * that was never approved does not supersede it.
   */
  boolean supersedes(Operation earlier) {
    boolean succeeded = state == State.SUCCEEDED;
    return id.compareTo(earlier.id) > 0
        && !earlier.isRunning()
        && task.scope().equals(earlier.task.scope())
        && (task.isLike(earlier.task)
            ? succeeded || approved || !earlier.approved
            : succeeded && task instanceof VolumeTask.DeleteVolume);
  }

  public JobId job(String name) {
    return new JobId(id, name);
  }

  public Operation finished(State result, Optional<String> newMessage, long atRevision) {
    return new Operation(
        id,
        task.forHistory(),
        result,
        requestedBy,
        newMessage,
        atRevision,
        retried,
        approved,
        startedAt,
        finishedAt);
  }

  public Operation withTask(OperationTask next) {
    return new Operation(
        id, next, state, requestedBy, message, revision, retried, approved, startedAt, finishedAt);
  }

  public Operation withRetry() {
    return new Operation(
        id, task, state, requestedBy, message, revision, true, approved, startedAt, finishedAt);
  }

  public Operation withApproval() {
    return new Operation(
        id, task, state, requestedBy, message, revision, retried, true, startedAt, finishedAt);
  }

  /** Sets the times that are missing. */
  Operation stamped(Instant now) {
    return new Operation(
        id,
        task,
        state,
        requestedBy,
        message,
        revision,
        retried,
        approved,
        startedAt.or(() -> Optional.of(now)),
        isRunning() ? finishedAt : finishedAt.or(() -> Optional.of(now)));
  }
}
