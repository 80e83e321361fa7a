package org.personalcontainers.core.api.control;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.ledger.ApprovalId;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.step.Impact;
import org.personalcontainers.core.value.NodeName;

/** The steps that need an operator's approval. */
public record ApprovalList(List<Approval> approvals) {
  public ApprovalList {
    approvals = List.copyOf(approvals);
  }

  /**
   * An approval for one step. It is valid only for that step's target and for the current revision.
   *
   * @param operation the running operation that this approval confirms as a whole
   * @param node the node that executes the step; empty if the manager applies it to its store
   * @param affectedNodes the nodes whose data or identity the step concerns
   * @param rebuilds the node whose empty disk the step gives a place in the storage pool again
   */
  public record Approval(
      ApprovalId id,
      PlanSubject subject,
      Optional<OperationId> operation,
      Optional<NodeName> node,
      List<NodeName> affectedNodes,
      String text,
      Impact impact,
      State state,
      Optional<NodeName> rebuilds) {
    public Approval {
      affectedNodes = List.copyOf(affectedNodes);
    }
  }

  /** Whether an operator has approved the step. */
  public enum State {
    PENDING,
    APPROVED
  }
}
