package org.personalcontainers.core.api.control;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.ledger.ApprovalId;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.step.Impact;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.NodeName;

/**
 * All steps that the reconciler is predicted to run.
 *
 * @param revision the spec revision that the plan was made for
 * @param waiting what still differs from the spec after all steps have run
 */
public record PlanResponse(
    ClusterName cluster, long revision, List<Step> steps, List<Wait> waiting) {
  public PlanResponse {
    steps = List.copyOf(steps);
    waiting = List.copyOf(waiting);
  }

  /**
   * One planned step.
   *
   * @param pass the reconcile pass, counted from 1; steps of the same pass can run in parallel
   * @param node the node that executes it; empty if the manager applies it to its store
   * @param text what it does, without the node
   */
  public record Step(int pass, Optional<NodeName> node, String text, Impact impact) {}

  /**
   * A difference from the spec that cannot be resolved now.
   *
   * @param message the subject, and why it waits
   * @param remedy what the operator can do about it
   * @param approval the id that an operator must approve to continue
   */
  public record Wait(
      Kind kind,
      PlanSubject subject,
      Optional<NodeName> node,
      String message,
      Optional<String> remedy,
      Optional<ApprovalId> approval) {
    public Wait(
        Kind kind, PlanSubject subject, NodeName node, String message, Optional<String> remedy) {
      this(kind, subject, Optional.of(node), message, remedy, Optional.empty());
    }

    /** Returns the message and the remedy as one line. */
    public String text() {
      return message + remedy.map("; "::concat).orElse("");
    }
  }

  /** A request for a plan of the given cluster.yml, or of the current spec if it is empty. */
  public record Request(Optional<String> yaml) {}

  /** What the reconciler is waiting for. */
  public enum Kind {
    /** The node is unreachable or not ready. */
    NODE,
    /** Another step must run first or is still running. */
    DEPENDENCY,
    /** A running operation. */
    OPERATION,
    /** The safety check does not allow the step now. */
    SAFETY,
    /** An operator's approval. */
    APPROVAL,
    /** An operator's approval of a change that nothing else depends on. */
    OPTIONAL_APPROVAL,
    /** A manual action by an operator. */
    MANUAL_ACTION,

    /** Nothing: the resource is left unchanged, for example because it is not in the spec. */
    UNMANAGED
  }
}
