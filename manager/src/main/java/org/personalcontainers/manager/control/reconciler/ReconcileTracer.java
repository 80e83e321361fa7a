package org.personalcontainers.manager.control.reconciler;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.personalcontainers.core.api.control.TimingTrace;
import org.personalcontainers.core.check.PlanViolation;
import org.personalcontainers.core.ledger.ApprovalId;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.NodeName;

/**
 * Records recent trace spans and delegates the reconciler's callbacks to the next listener.
 * Thread-safe.
 */
public final class ReconcileTracer implements ReconcileListener, Stopwatch {
  private static final int MAX_SPANS = 1000;
  private static final String MANAGER_LANE = "manager";

  private final InstantSource clock;
  private final ReconcileListener next;
  private final Deque<TimingTrace.Span> spans = new ArrayDeque<>();
  private final Map<NodeStep, Instant> dispatchTimes = new HashMap<>();
  private Optional<Instant> plannedAt = Optional.empty();

  public ReconcileTracer(InstantSource clock, ReconcileListener next) {
    this.clock = clock;
    this.next = next;
  }

  public synchronized TimingTrace trace() {
    return new TimingTrace(List.copyOf(spans));
  }

  @Override
  public Span start(String lane, String name) {
    Instant start = clock.instant();
    return () -> addSpan(lane, name, start);
  }

  private synchronized void addSpan(String lane, String name, Instant start) {
    spans.addLast(new TimingTrace.Span(lane, name, start, clock.instant()));
    if (spans.size() > MAX_SPANS) {
      spans.removeFirst();
    }
  }

  @Override
  public void onLeadershipStarted(long term) {
    next.onLeadershipStarted(term);
  }

  @Override
  public synchronized void onLeadershipEnded(String reason, boolean awaitsBootstrap) {
    dispatchTimes.clear();
    next.onLeadershipEnded(reason, awaitsBootstrap);
  }

  @Override
  public void onObserved(NodeName node, Duration duration) {
    addSpan(node.value(), "observe", clock.instant().minus(duration));
    next.onObserved(node, duration);
  }

  @Override
  public synchronized void onPlanned(ReconcilePass pass) {
    plannedAt = Optional.of(clock.instant());
    next.onPlanned(pass);
  }

  @Override
  public void onInvalidPlan(ReconcilePass pass, List<PlanViolation> violations) {
    next.onInvalidPlan(pass, violations);
  }

  @Override
  public void onChangeFailed(RuntimeException failure) {
    next.onChangeFailed(failure);
  }

  @Override
  public void onApprovalExpired(ApprovalId approval) {
    next.onApprovalExpired(approval);
  }

  /** The first step of a pass is dispatched once the pass's intent has been committed. */
  @Override
  public synchronized void onDispatched(Fence fence, NodeStep step) {
    plannedAt.ifPresent(start -> addSpan(MANAGER_LANE, "commit", start));
    plannedAt = Optional.empty();
    dispatchTimes.put(step, clock.instant());
    next.onDispatched(fence, step);
  }

  @Override
  public synchronized void onStepResult(NodeStep step, StepResult result) {
    Optional.ofNullable(dispatchTimes.remove(step))
        .ifPresent(start -> addSpan(step.node().value(), spanName(step, result), start));
    next.onStepResult(step, result);
  }

  private static String spanName(NodeStep step, StepResult result) {
    String text = step.action();
    return switch (result) {
      case StepResult.Done _ -> text;
      case StepResult.Retry _ -> text + " (retrying)";
      case StepResult.Blocked _ -> text + " (failed)";
      case StepResult.Stale _ -> text + " (skipped)";
      case StepResult.Unsupported _ -> text + " (unsupported)";
    };
  }
}
