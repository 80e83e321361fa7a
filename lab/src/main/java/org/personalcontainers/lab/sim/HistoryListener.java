package org.personalcontainers.lab.sim;

import java.time.Duration;
import java.util.List;
import org.personalcontainers.core.check.PlanViolation;
import org.personalcontainers.core.ledger.ApprovalId;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.reconciler.ReconcileListener;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;

/** Records one manager's reconcile events in the run's history. */
final class HistoryListener implements ReconcileListener {
  private final RunHistory history;
  private final SimNode node;

  HistoryListener(RunHistory history, SimNode node) {
    this.history = history;
    this.node = node;
  }

  @Override
  public void onLeadershipStarted(long term) {
    history.log(() -> node.name() + " starts reconciling in term " + term);
  }

  @Override
  public void onLeadershipEnded(String reason, boolean awaitsBootstrap) {
    history.log(() -> node.name() + " stops reconciling: " + reason);
  }

  @Override
  public void onObserved(NodeName node, Duration duration) {}

  @Override
  public void onPlanned(ReconcilePass pass) {
    history.onPlanned(node.name(), pass.input(), pass.plan());
  }

  /** Never called, because the history checks every plan first. */
  @Override
  public void onInvalidPlan(ReconcilePass pass, List<PlanViolation> violations) {
    throw new IllegalStateException("the history missed these violations: " + violations);
  }

  @Override
  public void onChangeFailed(RuntimeException failure) {
    throw failure;
  }

  @Override
  public void onApprovalExpired(ApprovalId approval) {
    history.log(() -> node.name() + " expires approval " + approval);
  }

  @Override
  public void onDispatched(Fence fence, NodeStep step) {}

  @Override
  public void onStepResult(NodeStep step, StepResult result) {
    history.onResultReceived(step, result);
  }
}
