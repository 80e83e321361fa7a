package org.personalcontainers.core.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.DataTask;
import org.personalcontainers.core.operation.EncodedJobResult;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.operation.Operations;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.Impact;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.NodeName;

/** Plans the steps of one running operation. */
public record OperationSteps(Operation operation, PlanningInput input, PlanBuilder builder) {
  /**
   * Starts an operation that follows from the spec. After a failed or canceled attempt, reports the
   * remedy instead, until the spec changes or the user retries.
   */
  public static void start(
      PlanningInput input, PlanBuilder builder, PlanSubject subject, OperationTask task) {
    Operations operations = input.ledger().operations();
    Optional<Reason> blocker =
        operations
            .conflictWith(task.scope())
            .<Reason>map(other -> new Reason.Prerequisite("operation " + other.id() + " to finish"))
            .or(() -> awaitingRetry(input, task).map(OperationSteps::remedy));
    blocker.ifPresentOrElse(
        reason -> builder.addWaiting(subject, reason),
        () -> builder.add(subject, new WriteLedger(new LedgerEntry.OperationStarted(task))));
  }

  /** Returns the failed or canceled operation that prevents a planner from starting the task. */
  public static Optional<Operation> awaitingRetry(PlanningInput input, OperationTask task) {
    return input
        .ledger()
        .operations()
        .unfinishedLike(task)
        .filter(last -> !last.isRunning())
        .filter(last -> !last.retried() && last.revision() == input.ledger().revision());
  }

  /** Returns what the plan reports while the operation is awaiting a retry. */
  private static Reason remedy(Operation last) {
    return new Reason.NeedsOperator(
        "operation %s (%s) %s"
            .formatted(
                last.id(),
                last.task().description(),
                last.state() == Operation.State.CANCELED
                    ? "was canceled"
                    : "failed" + last.message().map(": "::concat).orElse("")),
        "to start it again, run: pcctl operation retry " + last.id(),
        Optional.of(last.id()));
  }

  /** Waiting items and approvals with this subject are shown as part of the operation. */
  public static PlanSubject subject(Operation operation) {
    return operation
        .task()
        .volume()
        .map(PlanSubject.Kind.VOLUME::named)
        .orElse(PlanSubject.Kind.OPERATION.named(operation.id()));
  }

  public void add(Step step) {
    builder.add(subject(operation), step);
  }

  /** Adds a step that takes a node out of service, once the cluster tolerates that. */
  public void addGuarded(Step step, NodeName node) {
    builder.addGuarded(
        subject(operation), step, NodeOutageSafetyCheck.checkNodeLoss(input, node, operation));
  }

  public void waitFor(Reason reason) {
    builder.addWaiting(subject(operation), reason);
  }

  public void waitFor(String prerequisite) {
    waitFor(new Reason.Prerequisite(prerequisite));
  }

  /** Reports the current phase. The total is 0 if it is unknown. */
  public void progress(String phase, long done, long total) {
    waitFor(new Reason.InProgress(operation.id(), phase, done, total));
  }

  /**
   * Returns whether the operator has approved the operation, and otherwise requests the approval.
   *
   * @param consequence what is lost, as a phrase that can follow "may"
   */
  public boolean awaitApproval(String consequence) {
    if (!operation.approved()) {
      add(new WriteLedger(new LedgerEntry.OperationApproved(operation.id(), consequence)));
    }
    return operation.approved();
  }

  public void advance(DataTask.Phase phase) {
    add(new WriteLedger(new LedgerEntry.OperationAdvanced(operation.id(), phase)));
  }

  public void succeed(String message) {
    finish(Operation.State.SUCCEEDED, message);
  }

  public void fail(String message) {
    finish(Operation.State.FAILED, message);
  }

  private void finish(Operation.State state, String message) {
    add(
        new WriteLedger(
            new LedgerEntry.OperationFinished(operation.id(), state, Optional.of(message))));
  }

  /**
   * Starts a job if the node does not have it, and returns its state. A job that is starting, or
   * whose node is unreachable, counts as running. A disruptive job waits for the safety check.
   */
  public JobStatus job(NodeName node, String name, BackgroundJob job) {
    JobId id = operation.job(name);
    Optional<JobStatus> status = input.status(node).flatMap(known -> known.job(id));
    Step start = new HostStep.StartJob(node, id, job);
    if (status.isEmpty() && start.impact() == Impact.DISRUPTIVE) {
      addGuarded(start, node);
    } else if (status.isEmpty()) {
      add(start);
    }
    return status.orElse(new JobStatus.Running(0, 0));
  }

  /**
   * Runs a job as one phase, and returns its result when it has succeeded. Until then, reports its
   * progress. If the job fails, the operation fails.
   */
  public Optional<EncodedJobResult> awaitJob(
      String phase, NodeName node, String name, BackgroundJob job) {
    switch (job(node, name, job)) {
      case JobStatus.Succeeded(EncodedJobResult result) -> {
        return Optional.of(result);
      }
      case JobStatus.Running(long done, long total, _) -> progress(phase, done, total);
      case JobStatus.Failed(String message) ->
          fail("cannot " + job.description() + " on " + node + ": " + message);
    }
    return Optional.empty();
  }

  /** A job and the node that runs it. */
  public record NodeJob(NodeName node, String name, BackgroundJob job) {}

  /** Like {@link #awaitJob}, for jobs that run in parallel. Progress counts the finished ones. */
  public Optional<List<EncodedJobResult>> awaitJobs(String phase, List<NodeJob> jobs) {
    List<EncodedJobResult> results = new ArrayList<>();
    for (NodeJob each : jobs) {
      switch (job(each.node(), each.name(), each.job())) {
        case JobStatus.Succeeded(EncodedJobResult result) -> results.add(result);
        case JobStatus.Running _ -> {}
        case JobStatus.Failed(String message) -> {
          fail("cannot " + each.job().description() + " on " + each.node() + ": " + message);
          return Optional.empty();
        }
      }
    }
    if (results.size() < jobs.size()) {
      progress(phase, results.size(), jobs.size());
      return Optional.empty();
    }
    return Optional.of(results);
  }
}
