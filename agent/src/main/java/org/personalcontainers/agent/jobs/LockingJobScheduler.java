package org.personalcontainers.agent.jobs;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.personalcontainers.core.node.AgentJob;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;

/** A job scheduler that runs each job on its own thread. */
public final class LockingJobScheduler implements JobScheduler {
  private static final int MAX_JOBS = 32;
  private static final int MAX_WAITERS = 16;
  private static final int MAX_RETAINED = 32;

  private final FenceStore fenceStore;
  private final StepRunner runner;
  private final MonotonicClock clock;
  private final PauseDetector pauseDetector;
  private final Executor executor;
  private final Listener listener;
  private final List<RunningJob> jobs = new ArrayList<>();
  private final Map<NodeStep, RetainedResult> undelivered = new LinkedHashMap<>();

  public LockingJobScheduler(
      FenceStore fenceStore,
      StepRunner runner,
      MonotonicClock clock,
      PauseDetector pauseDetector,
      Executor executor,
      Listener listener) {
    this.fenceStore = fenceStore;
    this.runner = runner;
    this.clock = clock;
    this.pauseDetector = pauseDetector;
    this.executor = executor;
    this.listener = listener;
  }

  /** Receives job events. It is called on the job's thread and must not block. */
  public interface Listener {
    void started(JobRequest request);

    void finished(JobRequest request, StepResult result, Duration duration);
  }

  private record RetainedResult(StepResult result, Duration expiry) {}

  @Override
  public synchronized JobWaiter submit(JobRequest request) {
    Optional<StepResult> rejection = checkRequest(request);
    if (rejection.isPresent()) {
      return JobWaiter.completed(rejection.get());
    }
    Optional<RunningJob> same =
        jobs.stream().filter(job -> job.runsStep(request.step())).findFirst();
    return same.map(this::join).orElseGet(() -> startIfFree(request));
  }

  private Optional<StepResult> checkRequest(JobRequest request) {
    if (pauseDetector.mayBeStale(request.arrival())) {
      return Optional.of(
          retry(
              "step rejected: the agent process was paused, so the request may be stale; it will be"
                  + " retried"));
    }
    return switch (fenceStore.check(request.fence())) {
      case FenceStore.Accepted accepted -> Optional.empty();
      case FenceStore.Superseded superseded ->
          Optional.of(new StepResult.Stale(superseded.message()));
      case FenceStore.Unavailable(String problem) ->
          Optional.of(
              new StepResult.Blocked(
                  problem,
                  "check the node's system disk and"
                      + " /var/lib/personal-containers/agent/fence.json"));
    };
  }

  private JobWaiter join(RunningJob job) {
    return job.waiterCount() < MAX_WAITERS
        ? job.addWaiter()
        : JobWaiter.completed(retry("too many requests are already waiting for " + describe(job)));
  }

  private static String describe(RunningJob job) {
    return "\"" + job.request().step().action() + "\"";
  }

  private JobWaiter startIfFree(JobRequest request) {
    dropExpired();
    RetainedResult retained = undelivered.remove(request.step());
    if (retained != null) {
      return JobWaiter.completed(retained.result());
    }
    if (jobs.size() >= MAX_JOBS) {
      return JobWaiter.completed(
          retry("this node is already running the maximum of " + MAX_JOBS + " jobs"));
    }
    return lockHolder(request.step())
        .map(holder ->
            JobWaiter.completed(
                retry("a conflicting step is still running on this node: " + describe(holder))))
        .orElseGet(() -> startJob(request));
  }

  private Optional<RunningJob> lockHolder(NodeStep step) {
    return jobs.stream()
        .filter(job -> !Collections.disjoint(job.request().step().locks(), step.locks()))
        .findFirst();
  }

  private JobWaiter startJob(JobRequest request) {
    RunningJob job = new RunningJob(request, clock.now());
    jobs.add(job);
    JobWaiter waiter = job.addWaiter();
    try {
      executor.execute(() -> run(job));
    } catch (RuntimeException | Error e) {
      complete(remove(job), failed(e));
    }
    return waiter;
  }

  private void run(RunningJob job) {
    if (isLate(job.request())) {
      complete(
          remove(job),
          retry("the step could not be started within " + START_DEADLINE.toSeconds() + "s"));
    } else {
      StepResult result = runAndReport(job);
      complete(finish(job, result), result);
    }
  }

  private static void complete(List<JobWaiter> waiters, StepResult result) {
    waiters.forEach(waiter -> waiter.complete(result));
  }

  private boolean isLate(JobRequest request) {
    return clock.now().minus(request.arrival()).compareTo(START_DEADLINE) > 0;
  }

  private StepResult runAndReport(RunningJob job) {
    listener.started(job.request());
    StepResult result = runStep(job.request());
    listener.finished(job.request(), result, clock.now().minus(job.startedAt()));
    return result;
  }

  /**
   * Catches every failure, so that the job's locks are always released. This includes errors,
   * because running out of threads can be temporary.
   */
  private StepResult runStep(JobRequest request) {
    try {
      return runner.execute(request.step(), request.payload());
    } catch (RuntimeException | Error e) {
      return failed(e);
    }
  }

  private static StepResult failed(Throwable e) {
    return retry("internal agent error: " + e);
  }

  private synchronized List<JobWaiter> remove(RunningJob job) {
    jobs.remove(job);
    return job.activeWaiters();
  }

  private synchronized List<JobWaiter> finish(RunningJob job, StepResult result) {
    List<JobWaiter> waiters = remove(job);
    if (waiters.isEmpty()) {
      retain(job.request().step(), result);
    }
    return waiters;
  }

  private void retain(NodeStep step, StepResult result) {
    dropExpired();
    if (undelivered.size() >= MAX_RETAINED) {
      undelivered.remove(undelivered.keySet().iterator().next());
    }
    undelivered.put(step, new RetainedResult(result, clock.now().plus(RESULT_RETENTION)));
  }

  private void dropExpired() {
    undelivered.values().removeIf(retained -> retained.expiry().compareTo(clock.now()) < 0);
  }

  @Override
  public synchronized List<AgentJob> running() {
    return jobs.stream().map(job -> job.toJob(clock.now())).toList();
  }

  private static StepResult retry(String problem) {
    return new StepResult.Retry(problem);
  }

  /** A running step and its waiters. Guarded by the lock of the scheduler. */
  private static final class RunningJob {
    private final JobRequest request;
    private final Duration startedAt;
    private final List<JobWaiter> waiters = new ArrayList<>();

    RunningJob(JobRequest request, Duration startedAt) {
      this.request = request;
      this.startedAt = startedAt;
    }

    JobRequest request() {
      return request;
    }

    Duration startedAt() {
      return startedAt;
    }

    boolean runsStep(NodeStep step) {
      return request.step().equals(step);
    }

    int waiterCount() {
      return activeWaiters().size();
    }

    JobWaiter addWaiter() {
      JobWaiter waiter = new JobWaiter();
      waiters.add(waiter);
      return waiter;
    }

    List<JobWaiter> activeWaiters() {
      waiters.removeIf(waiter -> !waiter.isWaiting());
      return List.copyOf(waiters);
    }

    AgentJob toJob(Duration now) {
      return new AgentJob(request.step(), request.fence(), now.minus(startedAt));
    }
  }
}
