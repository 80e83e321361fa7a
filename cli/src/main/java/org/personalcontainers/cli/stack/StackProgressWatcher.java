package org.personalcontainers.cli.stack;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.personalcontainers.cli.change.InterruptNotice;
import org.personalcontainers.cli.change.LongPoller;
import org.personalcontainers.cli.change.ProgressDisplay;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.TerminalSanitizer;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.workload.StackList;
import org.personalcontainers.core.api.workload.StackList.State;
import org.personalcontainers.core.api.workload.StackLogs;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.HealthGate;
import org.personalcontainers.core.compose.HealthGate.Cause;
import org.personalcontainers.core.compose.HealthGate.Problem;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.value.StackName;

/**
 * Shows the progress of one stack until the leader reports the result of its health check. The
 * watch is read-only.
 */
public final class StackProgressWatcher {
  /** The time limit for a stack that is not starting. */
  static final Duration TIMEOUT = Duration.ofMinutes(5);

  /**
   * The time for pulls, which a starting stack gets in addition to its start periods. Images can be
   * large, and networks and SD cards slow.
   */
  private static final Duration PULL_TIMEOUT = Duration.ofMinutes(15);

  /** How long swarm gets to restart the tasks of a stack that passed its health check earlier. */
  private static final Duration RESTART_TIMEOUT = Duration.ofSeconds(15);

  private static final Duration POLL_TIMEOUT = Duration.ofSeconds(2);

  /** The states of a service that has all the tasks that swarm is asked to run. */
  private static final Set<State> SETTLED =
      Set.of(State.RUNNING, State.COMPLETED, State.SCHEDULED, State.MODIFIED, State.STOPPED);

  private static final String ROLLED_BACK = "the update failed and was rolled back:";

  private final ApiClient client;
  private final CliConsole console;
  private final OutputFormat format;
  private final ProgressDisplay progress;
  private final LongPoller<StackList> poller;
  private final StackName name;
  private final LongSupplier nanoTime;

  /** The warnings of an earlier deployment may be out of date, so they are not repeated. */
  private boolean sawPending;

  public StackProgressWatcher(
      ApiClient client, CliConsole console, OutputFormat format, StackName name) {
    this(client, console, format, name, System::nanoTime);
  }

  public StackProgressWatcher(
      ApiClient client,
      CliConsole console,
      OutputFormat format,
      StackName name,
      LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.client = client;
    this.console = console;
    this.progress = new ProgressDisplay(console, format);
    this.format = format;
    this.name = name;

    this.poller =
        new LongPoller<>(client, WorkloadApi.LIST_STACKS.call(), progress, resumeHint(name));
  }

  static String resumeHint(StackName name) {
    return "The cluster continues in the background. To check progress, run: pcctl stack ps "
        + name;
  }

  /** Waits until the deployment has passed its health check, has failed, or was rolled back. */
  public ExitCode awaitRunning(ContentHash content) {
    try (InterruptNotice _ = new InterruptNotice(progress, resumeHint(name))) {
      return follow(content);
    }
  }

  /** Waits until no service of the stack is running, or until the timeout expires. */
  public ExitCode awaitStopped(Duration timeout) {
    try (InterruptNotice _ = new InterruptNotice(progress, resumeHint(name))) {
      String hash = "";
      long deadline = nanoTime.getAsLong() + timeout.toNanos();
      do {
        StackList stacks = poller.next(hash, Duration.ofSeconds(5));
        hash = stacks.hash();
        Optional<StackList.Stack> remaining = remaining(stacks);
        if (remaining.isEmpty() && isConfirmed()) {
          return ExitCode.SUCCESS;
        }
        remaining.ifPresent(stack -> progress.showLines(StackTables.progressLines(stack, true)));
      } while (nanoTime.getAsLong() < deadline);
      console.error("the stack has not stopped yet\n" + resumeHint(name));
      return ExitCode.PARTLY_DONE;
    }
  }

  private Optional<StackList.Stack> remaining(StackList stacks) {
    return find(stacks).filter(stack -> stack.state() != State.STOPPED);
  }

  /**
   * A follower's cached status can predate the request, so the leader has to confirm the result.
   */
  private boolean isConfirmed() {
    try {
      return remaining(client.send(leaderRequest())).isEmpty();
    } catch (CliException error) {
      if (error.code() != ExitCode.UNREACHABLE) {
        throw error;
      }
      progress.show(String.valueOf(error.getMessage()).lines().toList());
      poller.pause();
      return false;
    }
  }

  private static ApiCall<NoBody, StackList> leaderRequest() {
    return WorkloadApi.LIST_STACKS.with(ApiParameters.LEADER_ONLY, true);
  }

  private Optional<StackList.Stack> find(StackList stacks) {
    return stacks.stacks().stream().filter(stack -> stack.name().equals(name)).findFirst();
  }

  private ExitCode follow(ContentHash content) {
    String hash = "";
    State state = State.STARTING;
    long stateSinceNanos = nanoTime.getAsLong();
    while (true) {
      StackList reported = poller.next(hash, POLL_TIMEOUT);
      boolean updated = !reported.hash().equals(hash);
      hash = reported.hash();
      StackList.Stack stack =
          find(confirmWithLeader(reported, content)).orElseThrow(this::removedError);
      Optional<HealthGate.Rollback> rollback =
          stack
              .health()
              .flatMap(HealthGate::rollback)
              .filter(found -> found.content().equals(content));
      if (rollback.isPresent()) {
        return followRollback(stack, rollback.get());
      }
      checkNotReplaced(stack, content);
      sawPending |= status(stack) == HealthGate.Status.PENDING;
      if (updated || console.isTerminal()) {
        progress.showLines(StackTables.progressLines(stack, showsNote(stack)));
      }
      if (stack.state() != state) {
        state = stack.state();
        stateSinceNanos = nanoTime.getAsLong();
      }
      Optional<ExitCode> result =
          result(stack, Duration.ofNanos(nanoTime.getAsLong() - stateSinceNanos));
      if (result.isPresent()) {
        return result.get();
      }
    }
  }

  /** Reports the failure first, because the rollback can remove the failed tasks and their logs. */
  private ExitCode followRollback(StackList.Stack stack, HealthGate.Rollback rollback) {
    reportProblems(ROLLED_BACK, rollback.problems());
    StackProgressWatcher restored =
        new StackProgressWatcher(client, console, format, name, nanoTime);
    if (stack
        .source()
        .map(source -> restored.follow(source.content()))
        .equals(Optional.of(ExitCode.SUCCESS))) {
      console.err().println("Revision " + rollback.to() + " is running again");
    }
    return ExitCode.FAILURE;
  }

  /**
   * A follower's cached status can predate the request and look like a conflicting change. In that
   * case the leader is queried.
   */
  private StackList confirmWithLeader(StackList reported, ContentHash content) {
    return find(reported).filter(stack -> isDesired(stack, content)).isPresent()
        ? reported
        : poller.next(leaderRequest());
  }

  private static boolean isDesired(StackList.Stack stack, ContentHash content) {
    return otherSource(stack, content).isEmpty()
        && stack.state() != State.STOPPED
        && stack.state() != State.UNMANAGED;
  }

  private CliException removedError() {
    return CliException.failed("stack " + name + " was removed by another command");
  }

  private void checkNotReplaced(StackList.Stack stack, ContentHash content) {
    Optional<StackList.Source> other = otherSource(stack, content);
    if (other.isPresent()) {
      throw CliException.failed(
          other.get().by() + " deployed another version of stack " + name + " in the meantime");
    }
  }

  private static Optional<StackList.Source> otherSource(
      StackList.Stack stack, ContentHash content) {
    return stack.source().filter(source -> !source.content().equals(content));
  }

  private static HealthGate.Status status(StackList.Stack stack) {
    return stack.health().map(HealthGate::status).orElse(HealthGate.Status.PASSED);
  }

  /** Failures are printed as errors, and only a terminal can erase the note about the check. */
  private boolean showsNote(StackList.Stack stack) {
    return status(stack) != HealthGate.Status.FAILED
        && stack.health().flatMap(HealthGate::rollback).isEmpty()
        && (console.isTerminal() || !areServicesRunning(stack));
  }

  private Optional<ExitCode> result(StackList.Stack stack, Duration elapsed) {
    List<Problem> problems = stack.health().map(HealthGate::problems).orElse(List.of());
    return switch (stack.state()) {
      case STOPPED ->
          throw CliException.failed("stack " + name + " was stopped by another command");
      case UNMANAGED -> throw removedError();
      case UNKNOWN -> checkTimeout(elapsed, stack);
      default ->
          switch (status(stack)) {
            case PENDING -> checkTimeout(elapsed, stack);
            case FAILED -> Optional.of(reportProblems(heading(stack), problems));
            case PASSED -> resultAfterPass(stack, problems, elapsed);
          };
    };
  }

  /** The stack may have passed long ago, so the state of its services decides. */
  private Optional<ExitCode> resultAfterPass(
      StackList.Stack stack, List<Problem> warnings, Duration elapsed) {
    if (areServicesRunning(stack) && stack.state() != State.STARTING) {
      warnings.stream().filter(_ -> sawPending).map(Problem::message).forEach(console::warn);
      return Optional.of(ExitCode.SUCCESS);
    }
    boolean hasFailed =
        stack.state() == State.ROLLED_BACK
            || (stack.state() == State.FAILED && elapsed.compareTo(RESTART_TIMEOUT) >= 0);
    return hasFailed
        ? Optional.of(reportServices(heading(stack), stack))
        : checkTimeout(elapsed, stack);
  }

  private static boolean areServicesRunning(StackList.Stack stack) {
    return stack.services().stream().allMatch(service -> SETTLED.contains(service.state()));
  }

  private static String heading(StackList.Stack stack) {
    if (stack.state() == State.ROLLED_BACK) {
      return ROLLED_BACK;
    }
    boolean isUnhealthy =
        stack.health().stream()
            .flatMap(gate -> gate.problems().stream())
            .anyMatch(problem -> problem.cause() == Cause.REQUEST_FAILED);
    return isUnhealthy
        ? "the stack is running but unhealthy:"
        : "the stack failed to start, and swarm keeps retrying:";
  }

  private Optional<ExitCode> checkTimeout(Duration elapsed, StackList.Stack stack) {
    Duration timeout =
        stack.state() == State.STARTING
            ? PULL_TIMEOUT.plusSeconds(stack.startPeriodSeconds().orElse(0L))
            : TIMEOUT;
    if (elapsed.compareTo(timeout) < 0) {
      return Optional.empty();
    }
    reportServices("the stack is not running yet:", stack);
    console.hint(resumeHint(name));
    return Optional.of(ExitCode.PARTLY_DONE);
  }

  private ExitCode reportServices(String heading, StackList.Stack stack) {
    List<Problem> problems = new ArrayList<>();
    if (!stack.note().isEmpty()) {
      problems.add(new Problem(Cause.TASKS_FAILED, Optional.empty(), stack.note()));
    }
    for (StackList.Service service : stack.services()) {
      if (!SETTLED.contains(service.state())) {
        problems.add(new Problem(Cause.TASKS_FAILED, Optional.of(service.name()), reason(service)));
      }
    }
    return reportProblems(heading, problems);
  }

  private static String reason(StackList.Service service) {
    return service.note().isEmpty() ? StackTables.label(service.state()) : service.note();
  }

  private ExitCode reportProblems(String heading, List<Problem> problems) {
    boolean hasFailedTasks =
        problems.stream()
            .anyMatch(problem ->
                problem.cause() == Cause.TASKS_FAILED || problem.cause() == Cause.UPDATE_FAILED);
    FailedTaskLogs logs =
        hasFailedTasks ? FailedTaskLogs.of(client, name) : new FailedTaskLogs(List.of());
    console.error(heading);
    for (Problem problem : problems) {
      console.err().println("  " + TerminalSanitizer.sanitize(problem.describe()));
      problem.service().ifPresent(service -> logs.print(service, console));
    }
    // Progress lines can follow on standard output.
    console.err().flush();
    if (problems.stream().anyMatch(problem -> problem.cause() == Cause.REQUEST_FAILED)) {
      console.hint("To see the logs, run: pcctl stack logs " + name);
    }
    return ExitCode.FAILURE;
  }

  /** The last log lines of recently failed tasks, which usually show the cause of the failure. */
  private record FailedTaskLogs(List<StackLogs.Line> lines) {
    private static final long TAIL_LINES = 10;

    /** Recent lines may not be available yet, and a busy swarm may not return them in time. */
    private static final int MAX_ATTEMPTS = 3;

    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    /** Each attempt may contact all managers, and the rest of the error output waits for it. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    static FailedTaskLogs of(ApiClient client, StackName stack) {
      long deadline = System.nanoTime() + TIMEOUT.toNanos();
      FailedTaskLogs logs = fetch(client, stack);
      for (int attempts = 1;
          logs.lines().isEmpty() && attempts < MAX_ATTEMPTS && System.nanoTime() - deadline < 0;
          attempts++) {
        LockSupport.parkNanos(RETRY_DELAY.toNanos());
        logs = fetch(client, stack);
      }
      return logs;
    }

    /** Returns no lines on failure, so that the rest of the error output is still printed. */
    private static FailedTaskLogs fetch(ApiClient client, StackName stack) {
      try {
        return new FailedTaskLogs(
            client
                .send(
                    WorkloadApi.GET_STACK_LOGS
                        .with(ApiParameters.STACK, stack)
                        .with(ApiParameters.LOG_FAILED, true)
                        .with(ApiParameters.LOG_TAIL, TAIL_LINES))
                .lines());
      } catch (CliException e) {
        return new FailedTaskLogs(List.of());
      }
    }

    void print(ServiceName service, CliConsole console) {
      lines.stream()
          .filter(line -> line.service().equals(service))
          .map(line -> "    | " + TerminalSanitizer.sanitize(line.text()))
          .forEach(console.err()::println);
    }
  }
}
