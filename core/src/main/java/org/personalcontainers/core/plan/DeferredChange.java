package org.personalcontainers.core.plan;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.ledger.ApprovalId;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.value.NodeName;

/** A difference from the desired state, and the reason why no step is planned for it now. */
public record DeferredChange(PlanSubject subject, Optional<NodeName> node, Reason reason) {
  /** The reason for waiting. */
  public sealed interface Reason {
    /** The node is unreachable, so its state is unknown. */
    record Unreachable(String reason) implements Reason {}

    /** The node is reachable but cannot determine a required fact. */
    record Unknown(String reason) implements Reason {}

    /** A prerequisite is not met yet. */
    record Prerequisite(String description) implements Reason {}

    /** Another step in the same plan runs first. */
    record Queued(Step step) implements Reason {}

    /** A running job holds the lock. */
    record Busy(Step running) implements Reason {}

    /**
     * An operation is working on it. Report this in every pass while the operation runs.
     *
     * @param phase what it is doing, such as "copying files"
     * @param total the amount of work in this phase, in any unit; 0 if unknown
     */
    record InProgress(OperationId operation, String phase, long done, long total)
        implements Reason {}

    /** The step could currently cause a loss of quorum or data. */
    record Unsafe(List<String> reasons) implements Reason {
      public Unsafe {
        reasons = List.copyOf(reasons);
      }
    }

    /** The step can destroy data and requires the operator's approval. */
    record NeedsApproval(ApprovalId approval, Step step) implements Reason {}

    /**
     * Manual action is required.
     *
     * @param retry the failed or canceled operation, if the remedy is to start it again
     */
    record NeedsOperator(String problem, String remedy, Optional<OperationId> retry)
        implements Reason {
      public NeedsOperator(String problem, String remedy) {
        this(problem, remedy, Optional.empty());
      }
    }

    /**
     * The desired state is not possible on this node, which may be intended. Nothing depends on it.
     */
    record Advisory(String problem, String remedy) implements Reason {}

    /** The resource exists but is not in the spec, so it is left unchanged. */
    record Unmanaged() implements Reason {}
  }

  /** Returns whether further reconcile passes cannot resolve this item without the operator. */
  boolean isFinal() {
    return switch (reason) {
      case Reason.NeedsApproval _, Reason.NeedsOperator _, Reason.Advisory _, Reason.Unmanaged _ ->
          true;
      case Reason.Unreachable _,
          Reason.Unknown _,
          Reason.Prerequisite _,
          Reason.Queued _,
          Reason.Busy _,
          Reason.InProgress _,
          Reason.Unsafe _ ->
          false;
    };
  }
}
