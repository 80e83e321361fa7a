package org.personalcontainers.core.api.workload;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.image.RegistryCredential;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.Schedule;
import org.personalcontainers.core.value.StackName;

/** Services that run on a schedule. */
public record JobList(List<Job> jobs) {
  /**
   * A scheduled job.
   *
   * @param nextAt empty while its stack is stopped or the cluster is paused
   * @param runs the last runs, newest first
   */
  public record Job(
      StackName stack,
      ServiceName service,
      Schedule schedule,
      Optional<Instant> nextAt,
      List<Run> runs) {
    private static final int MAX_RUNS = 10;

    public Optional<Run> active() {
      return runs.stream().filter(Run::isActive).findFirst();
    }

    public Job withNext(Optional<Instant> time) {
      return new Job(stack, service, schedule, time, runs);
    }

    /** Adds or replaces a run. */
    public Job with(Run run) {
      List<Run> all =
          Stream.concat(runs.stream().filter(it -> !it.time().equals(run.time())), Stream.of(run))
              .sorted(Comparator.comparing(Run::time).reversed())
              .toList();
      return new Job(
          stack,
          service,
          schedule,
          nextAt,
          all.stream()
              .filter(it -> all.indexOf(it) < MAX_RUNS || it.isActive() || it.equals(run))
              .toList());
    }
  }

  /**
   * One run.
   *
   * @param time when it was due or requested; identifies the run
   * @param task the ID of its swarm task
   * @param message why it has not succeeded
   */
  public record Run(
      Instant time,
      State state,
      Optional<String> task,
      Optional<NodeName> node,
      Optional<Instant> endedAt,
      String message) {
    public static Run of(Instant time, State state, String message) {
      return new Run(time, state, Optional.empty(), Optional.empty(), Optional.empty(), message);
    }

    public boolean isActive() {
      return state == State.PENDING || state == State.RUNNING;
    }
  }

  public enum State {
    PENDING,
    RUNNING,
    SUCCEEDED,
    FAILED,
    /** The previous run had not ended. */
    SKIPPED,
    /** The cluster had no leader until the next run was due. */
    MISSED
  }

  public record RunRequest(ServiceName service) {}

  /** The leader's request to start or inspect a run. */
  public record AgentRequest(
      StackName stack, ServiceName service, Run run, List<RegistryCredential> credentials) {}
}
