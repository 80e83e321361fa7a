package org.personalcontainers.manager.control.state;

import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.check.PlanViolation;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.ledger.ApprovalId;
import org.personalcontainers.core.operation.MaintenanceTask;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.Operations;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.reconciler.ReconcileListener;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.reconciler.RetryingStepTracker;
import org.personalcontainers.manager.store.events.EventLog;
import org.personalcontainers.manager.store.events.EventSink;

/**
 * Publishes the last reconcile pass to other threads, wakes long polls, and writes the event log.
 */
public final class ReconcileRecorder implements ReconcileListener {
  private static final StepResult.Blocked AGENT_TOO_OLD =
      new StepResult.Blocked(
          "the node's agent does not support this step",
          "upgrade personal-containers-agent on that node");

  private final EventLog eventLog;
  private final LeadershipEvents leadership;
  private final BlockVolumeEvents blockVolumes;
  private final Map<NodeStep, String> lastRetries = new HashMap<>();
  private final Map<NodeStep, Integer> inFlight = new HashMap<>();
  private final Map<NodeStep, String> lastResults = new HashMap<>();

  private final Map<NodeStep, String> lastStuck = new HashMap<>();
  private final Map<NodeStep, StepResult.Blocked> stuck = new HashMap<>();
  private final RetryingStepTracker delays = new RetryingStepTracker();

  /** Steps that completed and have been planned again in every pass since. */
  private final Set<NodeStep> repeating = new HashSet<>();

  /** The last reported violations. The same plan recurs in every pass and is reported once. */
  private List<PlanViolation> lastViolations = List.of();

  /** The reason why each stack's last deploy step failed. */
  private final Map<StackName, DeployError> deployErrors = new TreeMap<>();

  /** A deploy error, which applies only to the given content. */
  private record DeployError(ContentHash content, StepResult result, boolean survivesRetry) {
    /**
     * A permanent error survives one following retry result, which does not show that it was fixed.
     */
    private DeployError followedBy(DeployError later) {
      boolean isRetryAfterStuck =
          result instanceof StepResult.Blocked
              && later.result instanceof StepResult.Retry
              && later.content.equals(content);
      return isRetryAfterStuck && survivesRetry ? new DeployError(content, result, false) : later;
    }
  }

  private Optional<ReconcilePass> lastPass = Optional.empty();
  private long changes;

  public ReconcileRecorder(EventLog eventLog) {
    this.eventLog = eventLog;
    this.leadership = new LeadershipEvents(eventLog);
    this.blockVolumes = new BlockVolumeEvents(eventLog, InstantSource.system());
  }

  /** Returns the last pass, or empty if this manager is not the leader. */
  public synchronized Optional<ReconcilePass> lastPass() {
    return lastPass;
  }

  synchronized Optional<String> deployError(StackName stack) {
    return Optional.ofNullable(deployErrors.get(stack)).flatMap(last -> deployError(last.result()));
  }

  synchronized Map<NodeStep, StepResult.Blocked> stuck() {
    return Map.copyOf(stuck);
  }

  synchronized Map<NodeStep, StepResult.Retry> delayed() {
    return delays.all();
  }

  Map<BlockVolumeName, NodeName> ioErrors() {
    return blockVolumes.ioErrors();
  }

  Optional<String> stallReason() {
    return leadership.stallReason();
  }

  synchronized long changes() {
    return changes;
  }

  /** Wakes long polls after a change other than a pass, such as a document write. */
  public synchronized void notifyChange() {
    changes++;
    notifyAll();
  }

  synchronized void await(long lastCount, Duration timeout) throws InterruptedException {
    long end = System.nanoTime() + timeout.toNanos();
    for (long left = timeout.toMillis(); changes == lastCount && left > 0; ) {
      wait(left);
      left = (end - System.nanoTime()) / 1_000_000;
    }
  }

  private synchronized void publish(Optional<ReconcilePass> pass) {
    lastPass = pass;
    notifyChange();
  }

  @Override
  public void onLeadershipStarted(long term) {
    reset();
    leadership.onStarted(term);
  }

  /** Results of steps from an earlier term are never delivered. */
  private synchronized void reset() {
    inFlight.clear();
    lastResults.clear();
    lastRetries.clear();
    repeating.clear();
    deployErrors.clear();
    lastStuck.clear();
    stuck.clear();
    lastViolations = List.of();
    delays.clear();
    blockVolumes.reset();
  }

  @Override
  public void onLeadershipEnded(String reason, boolean awaitsBootstrap) {
    reset();
    leadership.onStopped(reason, awaitsBootstrap);
    publish(Optional.empty());
  }

  @Override
  public void onObserved(NodeName node, Duration duration) {}

  @Override
  public void onPlanned(ReconcilePass pass) {
    lastPass()
        .map(last -> last.state().ledger().operations())
        .ifPresent(
            before -> recordOperationEvents(before, pass.state().ledger().operations(), eventLog));
    blockVolumes.onPlanned(pass.input());
    pruneToPlan(pass);
    if (pass.plan().steps().isEmpty()) {
      leadership.onReconciling();
    }
    publish(Optional.of(pass));
  }

  private synchronized void pruneToPlan(ReconcilePass pass) {
    Plan plan = pass.plan();
    delays.onPlanned(pass);
    repeating.retainAll(plan.steps());
    lastRetries.keySet().retainAll(plan.steps());
    lastStuck.keySet().retainAll(plan.steps());
    stuck.keySet().retainAll(plan.steps());
    Map<StackName, ContentHash> planned = new TreeMap<>();
    for (Step step : plan.steps()) {
      if (step instanceof SwarmStep.DeployStack deploy) {
        planned.put(deploy.stack(), deploy.content());
      }
    }
    deployErrors
        .entrySet()
        .removeIf(each -> !each.getValue().content().equals(planned.get(each.getKey())));
  }

  @Override
  public void onInvalidPlan(ReconcilePass pass, List<PlanViolation> violations) {
    publish(Optional.of(pass));
    if (areNewViolations(violations)) {
      eventLog.record(
          EventType.INVALID_PLAN,
          EventSubject.CLUSTER,
          "the plan violates the planner's invariants; the affected steps were skipped;"
              + " please report this bug: "
              + violations.stream()
                  .map(ReconcileRecorder::describe)
                  .collect(Collectors.joining("; ")));
    }
  }

  private static String describe(PlanViolation violation) {
    return violation.invariant()
        + ": "
        + violation.message()
        + violation.step().map(step -> " (" + step.description() + ")").orElse("");
  }

  private synchronized boolean areNewViolations(List<PlanViolation> violations) {
    boolean changed = !violations.equals(lastViolations);
    lastViolations = List.copyOf(violations);
    return changed;
  }

  @Override
  public void onChangeFailed(RuntimeException failure) {
    eventLog.record(
        EventType.CHANGE_FAILED,
        EventSubject.CLUSTER,
        "a change was rejected because its validation failed unexpectedly: "
            + Objects.requireNonNullElse(failure.getMessage(), failure.getClass().getSimpleName()));
  }

  @Override
  public void onApprovalExpired(ApprovalId approval) {
    eventLog.record(
        EventType.APPROVAL_EXPIRED,
        EventSubject.Kind.APPROVAL.named(approval),
        "approval "
            + approval
            + " expired: it was not used within 15 minutes, or the leader changed; to list"
            + " approvals, run: pcctl cluster approvals");
  }

  @Override
  public void onDispatched(Fence fence, NodeStep step) {
    leadership.onReconciling();
    countInFlight(step);
  }

  private synchronized void countInFlight(NodeStep step) {
    inFlight.merge(step, 1, Integer::sum);
  }

  @Override
  public void onStepResult(NodeStep step, StepResult result) {
    String text = step.action();
    String message =
        switch (result) {
          case StepResult.Done done -> text;
          case StepResult.Retry(String problem) -> "retrying: " + text + ": " + problem;
          case StepResult.Blocked(String problem, String remedy) ->
              "failed: " + text + ": " + problem + "; " + remedy;
          case StepResult.Stale(String reason) -> "skipped: " + text + ": " + reason;
          case StepResult.Unsupported(String unknown) ->
              "unsupported: " + text + "; upgrade personal-containers-agent on that node";
        };
    if (step instanceof SwarmStep.DeployStack deploy) {
      updateDeployError(deploy, result);
    }
    updateStuck(step, result);
    if (isNewResult(step, message)) {
      recordEvent(step, result, message);
    }
  }

  private synchronized void updateStuck(NodeStep step, StepResult result) {
    delays.onResult(step, result);
    Optional<StepResult.Blocked> before = Optional.ofNullable(stuck.remove(step));
    Optional<StepResult.Blocked> current =
        switch (result) {
          case StepResult.Blocked problem -> Optional.of(problem);
          case StepResult.Unsupported _ -> Optional.of(AGENT_TOO_OLD);
          case StepResult.Done _, StepResult.Retry _, StepResult.Stale _ -> Optional.empty();
        };
    current.ifPresent(problem -> stuck.put(step, problem));
    if (!before.equals(current)) {
      notifyChange();
    }
  }

  private synchronized void updateDeployError(SwarmStep.DeployStack deploy, StepResult result) {
    if (result instanceof StepResult.Done) {
      deployErrors.remove(deploy.stack());
    } else {
      DeployError error = new DeployError(deploy.content(), result, true);
      deployErrors.merge(deploy.stack(), error, DeployError::followedBy);
    }
    notifyChange();
  }

  private static Optional<String> deployError(StepResult result) {
    return switch (result) {
      case StepResult.Done done -> Optional.empty();
      case StepResult.Retry(String problem) -> Optional.of(problem);
      case StepResult.Blocked(String problem, String remedy) ->
          Optional.of(problem + "; " + remedy);
      case StepResult.Stale(String reason) -> Optional.of(reason);
      case StepResult.Unsupported(String unknown) ->
          Optional.of("the agent is too old to deploy stacks");
    };
  }

  /**
   * A step that is dispatched again while it is running returns the same result once per dispatch.
   */
  private synchronized boolean isNewResult(NodeStep step, String message) {
    boolean changed = !message.equals(lastResults.put(step, message));
    int remaining = inFlight.getOrDefault(step, 1) - 1;
    if (remaining > 0) {
      inFlight.put(step, remaining);
    } else {
      inFlight.remove(step);
      lastResults.remove(step);
    }
    return changed;
  }

  private void recordEvent(NodeStep step, StepResult result, String message) {
    if (!isRepeated(step, result, message)) {
      eventLog.record(eventType(result), subject(step), message);
    }
  }

  private static EventType eventType(StepResult result) {
    return switch (result) {
      case StepResult.Done _ -> EventType.STEP_COMPLETED;
      case StepResult.Retry _ -> EventType.STEP_RETRYING;
      case StepResult.Blocked _, StepResult.Unsupported _ -> EventType.STEP_FAILED;
      case StepResult.Stale _ -> EventType.STEP_SKIPPED;
    };
  }

  private static EventSubject subject(NodeStep step) {
    if (step instanceof SwarmStep.DeployStack deploy) {
      return EventSubject.Kind.STACK.named(deploy.stack());
    }
    return step instanceof SwarmStep.RemoveStack remove
        ? EventSubject.Kind.STACK.named(remove.stack())
        : EventSubject.node(step.node());
  }

  /** A step that repeats with the same result in consecutive passes is recorded once. */
  private synchronized boolean isRepeated(NodeStep step, StepResult result, String message) {
    return switch (result) {
      case StepResult.Done done -> {
        lastRetries.remove(step);
        yield !repeating.add(step);
      }
      case StepResult.Retry retry -> message.equals(lastRetries.put(step, message));
      case StepResult.Blocked _, StepResult.Unsupported _ ->
          message.equals(lastStuck.put(step, message));
      case StepResult.Stale stale -> false;
    };
  }

  /** Records the operations that planners start and end. API handlers record their own changes. */
  private static void recordOperationEvents(Operations before, Operations after, EventSink events) {
    for (Operation operation : after.all()) {
      Optional<Operation> earlier = before.get(operation.id());
      EventSubject subject = EventSubject.Kind.OPERATION.named(operation.id());
      String description = operation.task().description();
      if (earlier.isEmpty() && operation.requestedBy().equals(Operation.SPEC)) {
        events.record(EventType.OPERATION_STARTED, subject, "started: " + description);
      }
      if (earlier.map(Operation::isRunning).orElse(true)) {
        String text = description + operation.message().map(": "::concat).orElse("");
        switch (operation.state()) {
          case SUCCEEDED ->
              events.record(EventType.OPERATION_SUCCEEDED, subject, "succeeded: " + text);
          case FAILED -> events.record(EventType.OPERATION_FAILED, subject, "failed: " + text);
          case RUNNING, CANCELED -> {}
        }
        if (operation.state() == Operation.State.SUCCEEDED
            && operation.task() instanceof MaintenanceTask.ReplaceNode task) {
          events.record(
              EventType.NODE_REMOVED,
              EventSubject.node(task.oldNode()),
              "removed; replaced by " + task.newNode());
        }
      }
    }
  }

  /**
   * Records events when this manager starts and stops reconciling. With a slow disk or an
   * unwritable store, the leader loop can restart every few seconds for hours, so each reason is
   * recorded only once. Confined to the reconciler thread, except for {@link #stallReason}.
   */
  private static final class LeadershipEvents {
    /** Further reasons would add no information. */
    private static final int MAX_REASONS = 10;

    private final EventLog eventLog;

    /** The reasons for stopping since the last successful pass. */
    private final Set<String> failureReasons = new HashSet<>();

    private long term;
    private boolean reconciling;
    private boolean awaitingBootstrap;
    private volatile Optional<String> stallReason = Optional.empty();

    LeadershipEvents(EventLog eventLog) {
      this.eventLog = eventLog;
    }

    /** Returns the last reason for stopping if the leader has repeatedly failed to reconcile. */
    Optional<String> stallReason() {
      return stallReason;
    }

    void onStarted(long newTerm) {
      term = newTerm;
      reconciling = false;
      if (failureReasons.isEmpty() && !awaitingBootstrap) {
        recordStart();
      }
    }

    private void recordStart() {
      eventLog.recordLocal(EventType.LEADER_ELECTED, "became leader in term " + term);
    }

    /** Called when a step is dispatched or the plan is empty. */
    void onReconciling() {
      reconciling = true;
      stallReason = Optional.empty();
      if (!failureReasons.isEmpty()) {
        failureReasons.clear();
        recordStart();
      }
    }

    void onStopped(String reason, boolean awaitsBootstrap) {
      awaitingBootstrap = awaitsBootstrap;
      if (awaitingBootstrap) {
        return;
      }
      // One failure is normal when leadership is lost immediately.
      stallReason =
          reconciling || failureReasons.isEmpty() ? Optional.empty() : Optional.of(reason);
      if (reconciling || (failureReasons.size() < MAX_REASONS && failureReasons.add(reason))) {
        eventLog.recordLocal(EventType.LEADER_STOPPED, "stopped reconciling: " + reason);
      }
    }
  }
}
