package org.personalcontainers.lab.sim;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.personalcontainers.core.node.AgentJob;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.PoolStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.manager.control.reconciler.ObserveResult;

/** A simulated agent. It observes its node, rejects stale fences and runs one job per lock. */
final class SimAgent {
  private static final long MAX_START_DELAY = 2_000;
  private static final long MIN_SLOW_DURATION = 15_000;
  private static final long MAX_SLOW_DURATION = 240_000;

  private final SimulationContext context;
  private final SimNode node;
  private final NodeExecutor executor;
  private final List<RunningJob> jobs = new ArrayList<>();
  private long stalledUntil;
  private long frozenUntil;
  private long slowUntil;
  private Optional<Observation.Reachable> lastObservation = Optional.empty();
  private long lastObservedAt;

  SimAgent(SimulationContext context, SimNode node, NodeExecutor executor) {
    this.context = context;
    this.node = node;
    this.executor = executor;
  }

  /** A running step and the callers that wait for its result. */
  private static final class RunningJob {
    private final NodeStep step;
    private final Fence fence;
    private final long since;
    private final int number;
    private final List<Consumer<StepResult>> waiters = new ArrayList<>();

    RunningJob(NodeStep step, Fence fence, long since, int number) {
      this.step = step;
      this.fence = fence;
      this.since = since;
      this.number = number;
    }
  }

  void reset() {
    jobs.clear();
    stalledUntil = 0;
    frozenUntil = 0;
    lastObservation = Optional.empty();
  }

  void stall(long milliseconds) {
    stalledUntil = context.timeline().now() + milliseconds;
  }

  /** Also delays the effects of the running jobs. */
  void freeze(long milliseconds) {
    stall(milliseconds);
    frozenUntil = stalledUntil;
  }

  /** Makes jobs that start during this time slow. */
  void slow(long milliseconds) {
    slowUntil = context.timeline().now() + milliseconds;
  }

  void stopFaults() {
    stalledUntil = 0;
    slowUntil = 0;
  }

  boolean isBusy() {
    return !jobs.isEmpty();
  }

  /** Returns the fence of the oldest job. */
  Optional<Fence> oldestFence() {
    return jobs.stream().map(job -> job.fence).min(Fence::compareTo);
  }

  /** Reuses the last observation if it is recent enough. */
  void observe(Fence fence, long maxAge, Consumer<ObserveResult.Success> reply) {
    whenAwake(() -> {
      recordFence(fence);
      if (lastObservation.isEmpty() || context.timeline().now() - lastObservedAt >= maxAge) {
        lastObservation = Optional.of(collect());
        lastObservedAt = context.timeline().now();
      }
      reply.accept(new ObserveResult.Success(lastObservation.get(), node.disk().fence()));
    });
  }

  private Observation.Reachable collect() {
    NodeStatus status = executor.observe();
    return new Observation.Reachable(status, jobs.stream().map(this::toJob).toList());
  }

  private AgentJob toJob(RunningJob job) {
    Duration since = Duration.ofMillis(context.timeline().now() - job.since);
    return new AgentJob(job.step, job.fence, since);
  }

  void submit(Fence fence, NodeStep step, Consumer<StepResult> reply) {
    long arrival = context.timeline().now();
    whenAwake(() -> {
      if (context.timeline().now() - arrival <= MAX_START_DELAY) {
        accept(fence, step, reply);
      }
    });
  }

  private void whenAwake(Runnable action) {
    long now = context.timeline().now();
    if (stalledUntil > now) {
      node.later(stalledUntil - now, action);
    } else {
      action.run();
    }
  }

  private void accept(Fence fence, NodeStep step, Consumer<StepResult> reply) {
    Fence highest = node.disk().fence();
    if (fence.isSupersededBy(highest)) {
      reply.accept(new StepResult.Stale(node.name() + " has seen the newer fence " + highest));
      return;
    }
    recordFence(fence);
    Optional<RunningJob> same = jobs.stream().filter(job -> job.step.equals(step)).findFirst();
    if (same.isPresent()) {
      same.get().waiters.add(reply);
    } else if (jobs.stream().anyMatch(job -> conflicts(job, step))) {
      reply.accept(new StepResult.Retry("another job on " + node.name() + " holds the lock"));
    } else {
      start(fence, step, reply);
    }
  }

  private static boolean conflicts(RunningJob job, Step step) {
    return !Collections.disjoint(job.step.locks(), step.locks());
  }

  private void recordFence(Fence fence) {
    Fence highest = node.disk().fence();
    if (!fence.equals(highest) && !fence.isSupersededBy(highest)) {
      node.write(node.disk().with(fence));
    }
  }

  private void start(Fence fence, NodeStep step, Consumer<StepResult> reply) {
    context.history().onStepStarted(node.name(), fence, node.disk().fence(), step);
    context.faultInjector().onJobStart(node.name());
    int number = context.crashInjector().onJobStart(node, step);
    RunningJob job = new RunningJob(step, fence, context.timeline().now(), number);
    job.waiters.add(reply);
    jobs.add(job);
    long duration = duration(step);
    long before = context.random().between(0, duration);
    node.later(before, () -> execute(job, duration - before));
  }

  /**
   * Applies the step's effects at one point during the job. An interruption can leave them partly
   * applied.
   */
  private void execute(RunningJob job, long remaining) {
    if (frozenUntil > context.timeline().now()) {
      node.later(frozenUntil - context.timeline().now(), () -> execute(job, remaining));
      return;
    }
    context.crashInjector().onJobExecute(job.number, job.step);
    StepResult result;
    try {
      result = poolIsBusy(job) ? transactionInProgress() : executor.execute(job.step);
    } catch (InjectedCrashException crash) {
      crash.apply();
      return;
    }
    context.history().onStepExecuted(node.name(), job.step, result);
    node.later(Math.max(remaining, executor.takeElapsed()), () -> finish(job, result));
  }

  private static StepResult transactionInProgress() {
    return new StepResult.Retry("Another transaction is in progress");
  }

  /** Gluster allows one transaction at a time among connected peers. */
  private boolean poolIsBusy(RunningJob ownJob) {
    return ownJob.step instanceof PoolStep
        && context.nodes().all().stream()
            .filter(other -> context.network().reaches(node.name(), other.name()))
            .flatMap(other -> other.agent().jobs.stream())
            .anyMatch(
                job -> job.step instanceof PoolStep && job != ownJob && job.since < ownJob.since);
  }

  /** If the agent has restarted, the result is not delivered. */
  private void finish(RunningJob job, StepResult result) {
    if (jobs.remove(job)) {
      try {
        context.crashInjector().onJobEnd(node, job.number, job.step);
        job.waiters.forEach(waiter -> waiter.accept(result));
      } catch (InjectedCrashException crash) {
        crash.apply();
      }
    }
  }

  /** Restarts the agent process. It forgets its jobs, but their commands keep running. */
  void restart() {
    jobs.clear();
  }

  private long duration(Step step) {
    if (slowUntil > context.timeline().now()) {
      return context.random().between(MIN_SLOW_DURATION, MAX_SLOW_DURATION);
    }
    return step instanceof PoolStep
        ? context.random().between(200L, 3_000L)
        : context.random().between(20L, 1_200L);
  }
}
