package org.personalcontainers.manager.control.reconciler;

import java.time.Duration;
import java.util.List;
import org.personalcontainers.core.check.PlanViolation;
import org.personalcontainers.core.ledger.ApprovalId;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.NodeName;

/**
 * Receives the leader's activity for events and metrics. Called on the reconciler thread; must not
 * block.
 */
public interface ReconcileListener {
  void onLeadershipStarted(long term);

  /** Called when this manager stops reconciling, also to wait for the bootstrap's first commit. */
  void onLeadershipEnded(String reason, boolean awaitsBootstrap);

  /** Called when a node has returned its observation, with the time it took. */
  void onObserved(NodeName node, Duration duration);

  void onPlanned(ReconcilePass pass);

  /** Called when the plan violates an invariant. The offending steps are not dispatched. */
  void onInvalidPlan(ReconcilePass pass, List<PlanViolation> violations);

  /** Called when a requested change throws an exception, which indicates a bug. */
  void onChangeFailed(RuntimeException failure);

  /** Called when an approval expires unused. The operator must approve the step again. */
  void onApprovalExpired(ApprovalId approval);

  void onDispatched(Fence fence, NodeStep step);

  void onStepResult(NodeStep step, StepResult result);
}
