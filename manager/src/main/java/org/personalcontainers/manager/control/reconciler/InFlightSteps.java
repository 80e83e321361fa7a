package org.personalcontainers.manager.control.reconciler;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.personalcontainers.core.node.AgentJob;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.NodeName;

/**
 * Tracks the steps that were in flight during an observation round.
 *
 * <p>An observation is not atomic: a job can start after its first probe and be half done by its
 * last, without appearing in it. A step that had no result when the round started therefore counts
 * as running in that pass.
 */
final class InFlightSteps {
  /** After this time a step has either started, so that observations report it, or was dropped. */
  private static final long MAX_AGE_MILLIS = 3 * ReconcileTiming.LEASE_MILLIS;

  private final ReconcilerClock clock;
  private final Map<NodeStep, Dispatch> pending = new LinkedHashMap<>();
  private List<Dispatch> pendingAtRoundStart = List.of();
  private final Set<Step> unobserved = new HashSet<>();
  private long quietSince;

  private record Dispatch(NodeStep step, Fence fence, long at) {}

  InFlightSteps(ReconcilerClock clock) {
    this.clock = clock;
    this.quietSince = clock.now();
  }

  void onDispatched(Fence fence, NodeStep step) {
    quietSince = clock.now();
    pending.put(step, new Dispatch(step, fence, clock.now()));
  }

  void onResult(NodeStep step, StepResult result) {
    quietSince = clock.now();
    pending.remove(step);
    if (!(result instanceof StepResult.Done)) {
      unobserved.remove(step);
    }
  }

  /**
   * Returns whether the current observations may predate the step's effect. Dispatching it again
   * could run it twice.
   */
  boolean isUnobserved(Step step) {
    return unobserved.contains(step);
  }

  boolean hasUnobserved() {
    return !unobserved.isEmpty();
  }

  /**
   * Returns when a step was last dispatched or completed. Later observations include its effect.
   */
  long quietSince() {
    return quietSince;
  }

  boolean restartsGluster() {
    return pending.keySet().stream().anyMatch(HostStep.SetStorageTls.class::isInstance);
  }

  boolean isEmpty() {
    return pending.isEmpty();
  }

  void onRoundStart() {
    pending.values().removeIf(dispatch -> clock.now() - dispatch.at() > MAX_AGE_MILLIS);
    pendingAtRoundStart = List.copyOf(pending.values());
    unobserved.clear();
    unobserved.addAll(pending.keySet());
  }

  /** Adds the steps that were in flight to the node to the jobs of its observation. */
  Observation.Reachable addJobs(NodeName node, Observation.Reachable observation) {
    List<AgentJob> jobs = new ArrayList<>(observation.jobs());
    pendingAtRoundStart.stream()
        .filter(dispatch -> dispatch.step().node().equals(node))
        .filter(dispatch -> jobs.stream().noneMatch(job -> job.step().equals(dispatch.step())))
        .forEach(dispatch -> jobs.add(toJob(dispatch)));
    return new Observation.Reachable(observation.status(), jobs);
  }

  private AgentJob toJob(Dispatch dispatch) {
    return new AgentJob(
        dispatch.step(), dispatch.fence(), Duration.ofMillis(clock.now() - dispatch.at()));
  }
}
