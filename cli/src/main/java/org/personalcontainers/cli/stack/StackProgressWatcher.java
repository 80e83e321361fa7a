package org.personalcontainers.cli.stack;

import java.time.Duration;
import java.util.Optional;
import org.personalcontainers.cli.change.InterruptNotice;
import org.personalcontainers.cli.change.LongPoller;
import org.personalcontainers.cli.change.ProgressDisplay;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.StackList;
import org.personalcontainers.core.api.StackList.State;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.spec.StackName;

/** Shows the progress of one stack until it is running or has failed. The watch is read-only. */
public final class StackProgressWatcher {
  /** Images can be large and networks slow. */
  static final Duration TIMEOUT = Duration.ofMinutes(5);

  /**
   * How long to wait for a failure reason. A node that did not get it from Docker in time checks
   * again within ten seconds.
   */
  private static final Duration REASON_TIMEOUT = Duration.ofSeconds(15);

  private final ApiClient client;
  private final CliConsole console;
  private final ProgressDisplay progress;
  private final LongPoller<StackList> poller;
  private final StackName name;
  private final MonitorPeriod monitorPeriod;

  public StackProgressWatcher(
      ApiClient client,
      CliConsole console,
      OutputFormat format,
      StackName name,
      MonitorPeriod monitorPeriod) {
    this.client = client;
    this.console = console;
    this.progress = new ProgressDisplay(console, format);
    this.name = name;
    this.monitorPeriod = monitorPeriod;
    this.poller =
        new LongPoller<>(client, ApiEndpoints.LIST_STACKS.call(), progress, resumeHint(name));
  }

  static String resumeHint(StackName name) {
    return "The cluster continues in the background. To check progress, run: pcctl stack ps "
        + name;
  }

  /**
   * Waits until the stack is running and stays up.
   *
   * @param initialState the state before the watch; a stack that was already running needs no
   *     monitor period
   */
  public ExitCode awaitRunning(ContentHash content, State initialState) {
    try (InterruptNotice _ = new InterruptNotice(progress, resumeHint(name))) {
      return follow(content, initialState);
    }
  }

  /** Waits until no service of the stack is running, or until the timeout expires. */
  public ExitCode awaitStopped(Duration timeout) {
    try (InterruptNotice _ = new InterruptNotice(progress, resumeHint(name))) {
      String hash = "";
      long deadline = System.nanoTime() + timeout.toNanos();
      do {
        StackList stacks = poller.next(hash, Duration.ofSeconds(5));
        hash = stacks.hash();
        Optional<StackList.Stack> remaining = remaining(stacks);
        if (remaining.isEmpty() && isConfirmed()) {
          return ExitCode.SUCCESS;
        }
        remaining.ifPresent(stack -> progress.show(StackTables.progressLines(stack)));
      } while (System.nanoTime() < deadline);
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
    return ApiEndpoints.LIST_STACKS.with(ApiParameters.LEADER_ONLY, true);
  }

  private Optional<StackList.Stack> find(StackList stacks) {
    return stacks.stacks().stream().filter(stack -> stack.name().equals(name)).findFirst();
  }

  private ExitCode follow(ContentHash content, State initialState) {
    String hash = "";
    State state = initialState;
    long stateSinceNanos = System.nanoTime() - MonitorPeriod.INITIAL.toNanos();
    while (true) {
      StackList reported = poller.next(hash, MonitorPeriod.INITIAL);
      boolean updated = !reported.hash().equals(hash);
      hash = reported.hash();
      StackList.Stack stack =
          find(confirmWithLeader(reported, content)).orElseThrow(this::removedError);
      checkNotReplaced(stack, content);
      if (updated || console.isTerminal()) {
        progress.show(StackTables.progressLines(stack));
      }
      State currentState = stack.state();
      monitorPeriod.record(currentState, now());
      if (currentState != state) {
        state = currentState;
        stateSinceNanos = System.nanoTime();
      }
      Optional<ExitCode> result =
          result(state, Duration.ofNanos(System.nanoTime() - stateSinceNanos), stack);
      if (result.isPresent()) {
        return result.get();
      }
    }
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

  private static Duration now() {
    return Duration.ofNanos(System.nanoTime());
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

  private Optional<ExitCode> result(State state, Duration elapsed, StackList.Stack stack) {
    return switch (state) {
      case RUNNING, MODIFIED ->
          monitorPeriod.isPassed(elapsed) ? Optional.of(ExitCode.SUCCESS) : Optional.empty();
      case ROLLED_BACK ->
          hasFailureReason(stack) || elapsed.compareTo(REASON_TIMEOUT) >= 0
              ? Optional.of(reportFailure(stack, "the update failed and was rolled back:"))
              : Optional.empty();
      case FAILED ->
          monitorPeriod.hasFailedTooLong(now())
              ? Optional.of(
                  reportFailure(stack, "the stack failed to start, and swarm keeps retrying:"))
              : Optional.empty();
      case STARTING, REMOVING, UNKNOWN -> checkTimeout(elapsed, stack);
      case STOPPED ->
          throw CliException.failed("stack " + name + " was stopped by another command");
      case UNMANAGED -> throw removedError();
    };
  }

  private static boolean hasFailureReason(StackList.Stack stack) {
    return stack.services().stream()
        .filter(service -> service.state() == State.ROLLED_BACK)
        .noneMatch(service -> service.note().isEmpty());
  }

  private Optional<ExitCode> checkTimeout(Duration elapsed, StackList.Stack stack) {
    if (elapsed.compareTo(TIMEOUT) < 0) {
      return Optional.empty();
    }
    reportFailure(stack, "the stack is not running yet:");
    console.hint(resumeHint(name));
    return Optional.of(ExitCode.PARTLY_DONE);
  }

  private ExitCode reportFailure(StackList.Stack stack, String heading) {
    console.error(heading);
    if (!stack.note().isEmpty()) {
      console.err().println("  " + stack.note());
    }
    FailedTaskLogs logs = FailedTaskLogs.of(client, name);
    stack.services().stream()
        .filter(service -> service.state() != State.RUNNING)
        .forEach(
            service -> {
              console.err().println("  " + service.name() + ": " + reason(service));
              logs.print(service.name(), console);
            });
    return ExitCode.FAILURE;
  }

  private static String reason(StackList.Service service) {
    return service.note().isEmpty() ? StackTables.label(service.state()) : service.note();
  }
}
