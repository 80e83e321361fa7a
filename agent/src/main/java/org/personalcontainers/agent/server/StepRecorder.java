package org.personalcontainers.agent.server;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.personalcontainers.agent.jobs.JobScheduler;
import org.personalcontainers.agent.jobs.LockingJobScheduler;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.StepResult.Outcome;

/** Logs the start and end of each step, and counts the outcomes for the metrics. */
public final class StepRecorder implements LockingJobScheduler.Listener {
  private final Map<Outcome, LongAdder> counts = new EnumMap<>(Outcome.class);
  private final Consumer<String> log;

  public StepRecorder(Consumer<String> log) {
    this.log = log;
    for (Outcome outcome : Outcome.values()) {
      counts.put(outcome, new LongAdder());
    }
  }

  long count(Outcome outcome) {
    return Objects.requireNonNull(counts.get(outcome)).sum();
  }

  @Override
  public void started(JobScheduler.JobRequest request) {
    log.accept("starting: " + describeStep(request));
  }

  /** Describes only the step, because the request's payload can contain secrets. */
  private static String describeStep(JobScheduler.JobRequest request) {
    return request.step().description();
  }

  @Override
  public void finished(JobScheduler.JobRequest request, StepResult result, Duration duration) {
    Objects.requireNonNull(counts.get(result.outcome())).increment();
    log.accept(
        describeStep(request)
            + ": "
            + describeResult(result)
            + " ("
            + duration.toMillis()
            + " ms)");
  }

  private static String describeResult(StepResult result) {
    return switch (result) {
      case StepResult.Done done -> "done";
      case StepResult.Retry(String problem) -> "will retry: " + problem;
      case StepResult.Blocked(String problem, String remedy) ->
          "blocked: " + problem + "; " + remedy;
      case StepResult.Stale(String reason) -> "stale: " + reason;
      case StepResult.Unsupported(String step) -> "unsupported step: " + step;
    };
  }
}
