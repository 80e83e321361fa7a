package org.personalcontainers.cli.change;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.api.monitoring.MonitoringApi;
import org.personalcontainers.core.value.NodeName;

/**
 * Shows the progress of reconciliation: one live line per node on a terminal, otherwise one line
 * per change. The watch is read-only. If the user interrupts it, it prints that the cluster
 * continues.
 */
public final class ReconcileProgressWatcher implements AutoCloseable {

  /** How long to wait for an unreachable node or manager. */
  private static final Duration BLOCKED_TIMEOUT = Duration.ofSeconds(60);

  /**
   * An approval request can disappear without any action, for example while Gluster peers first
   * connect.
   */
  private static final Duration APPROVAL_SETTLE_TIME = Duration.ofSeconds(10);

  /**
   * A step that needs manual action is retried about every ten seconds, so a fix takes that long to
   * show.
   */
  private static final Duration MANUAL_ACTION_SETTLE_TIME = Duration.ofSeconds(18);

  private static final Duration NO_TIMEOUT = Duration.ofNanos(Long.MAX_VALUE);
  private static final Duration LONG_POLL = Duration.ofSeconds(5);

  /** The leader normally plans a revision within this time, but waits longer for a frozen node. */
  private static final Duration PLANNING_TIME = Duration.ofSeconds(2);

  private final CliConsole console;
  private final ProgressDisplay progress;
  private final String resumeHint;
  private final LongPoller<ClusterStatus> poller;
  private final InterruptNotice interruptNotice;

  /**
   * Create the watch before sending the request whose progress it shows, because the request can be
   * slow.
   */
  public ReconcileProgressWatcher(ApiClient client, CliConsole console, OutputFormat format) {
    this.console = console;
    this.progress = new ProgressDisplay(console, format);
    this.resumeHint =
        "The cluster continues in the background. To resume watching, run: %s"
            .formatted(client.withContext("pcctl cluster status --watch"));
    this.poller = new LongPoller<>(client, MonitoringApi.GET_STATUS.call(), progress, resumeHint);
    this.interruptNotice = new InterruptNotice(progress, resumeHint);
  }

  /**
   * Reports the progress of a revision that was saved earlier. It does not wait for an unreachable
   * node or for an operator, so that a periodic job returns quickly.
   */
  public ExitCode checkRevision(long revision) {
    ClusterStatus status = poller.next("", LONG_POLL);
    return status.revision() < revision || canProgress(status)
        ? awaitBriefly(revision)
        : exitCode(status);
  }

  /**
   * Returns true if waiting is worthwhile. An operator at a terminal may have just fixed the
   * problem.
   */
  private boolean canProgress(ClusterStatus status) {
    return switch (status.state()) {
      case RECONCILING -> true;
      case BLOCKED -> status.nodes().stream().noneMatch(ReconcileProgressWatcher::isUnreachable);
      case APPROVAL_REQUIRED, MANUAL_ACTION_REQUIRED -> console.isTerminal();
      case CONVERGED -> false;
    };
  }

  private static boolean isUnreachable(ClusterStatus.Node node) {
    return node.state() == ClusterStatus.NodeState.UNREACHABLE;
  }

  /** Waits until this or a later revision has converged, or cannot progress without an operator. */
  public ExitCode awaitConvergence(long revision) {
    return exitCode(follow(revision, NO_TIMEOUT, _ -> false), revision);
  }

  /** For a change of one node. It does not wait for other nodes that are unreachable. */
  public ExitCode awaitNode(long revision, NodeName node) {
    Predicate<ClusterStatus> isDone =
        status ->
            status.state() == ClusterStatus.State.BLOCKED
                && status.next().isEmpty()
                && status.nodes().stream().anyMatch(ReconcileProgressWatcher::isUnreachable)
                && status.nodes().stream()
                    .anyMatch(it ->
                        it.name().equals(node)
                            && it.state() == ClusterStatus.NodeState.READY
                            && it.note().isEmpty())
                && status.nodes().stream().allMatch(it -> it.activities().isEmpty());
    ClusterStatus last = follow(revision, NO_TIMEOUT, isDone);
    return isDone.test(last) ? ExitCode.SUCCESS : exitCode(last, revision);
  }

  /**
   * Waits for convergence for at most one minute, so that a script does not hang while the cluster
   * retries.
   */
  public ExitCode awaitBriefly(long revision) {
    return exitCode(follow(revision, BLOCKED_TIMEOUT, _ -> false), revision);
  }

  private ClusterStatus follow(long revision, Duration timeout, Predicate<ClusterStatus> isDone) {
    String hash = "";
    long startedAt = System.nanoTime();
    long changedAt = startedAt;
    boolean current = false;
    while (true) {
      ClusterStatus status = poller.next(hash, current ? LONG_POLL : PLANNING_TIME);
      boolean updated = !status.hash().equals(hash);
      if (updated) {
        hash = status.hash();
        changedAt = System.nanoTime();
      }
      current = status.revision() >= revision;
      if (current && shouldShow(status, updated)) {
        progress.showLines(
            console.isTerminal() ? StatusTables.lines(status) : StatusTables.logLines(status));
      } else if (!current && !updated) {
        progress.show(List.of("Waiting for all nodes to report their status to the leader..."));
      }
      Duration unchangedFor = Duration.ofNanos(System.nanoTime() - changedAt);
      boolean withinTimeout = unchangedFor.compareTo(blockedTimeout()) < 0;
      boolean timedOut = System.nanoTime() - startedAt >= timeout.toNanos();
      if (current
          && (timedOut
              || isDone.test(status)
              || isFinished(status, unchangedFor)
              || hasOnlyEarlierOperations(status, revision))) {
        return status;
      }
      if (!withinTimeout && !current) {
        throw CliException.unreachable(
            "timed out waiting for the manager to process revision "
                + revision
                + "\n"
                + resumeHint);
      }
    }
  }

  /**
   * The cluster can be blocked briefly between two steps, so that state is shown only if it
   * persists or a node is unreachable or slow.
   */
  private boolean shouldShow(ClusterStatus status, boolean updated) {
    return status.state() == ClusterStatus.State.BLOCKED
        ? !updated
            || status.nodes().stream()
                .anyMatch(
                    node -> isUnreachable(node) || node.state() == ClusterStatus.NodeState.SLOW)
        : updated || console.isTerminal();
  }

  private Duration blockedTimeout() {
    return BLOCKED_TIMEOUT.multipliedBy(console.environment().timeoutFactor());
  }

  private boolean isFinished(ClusterStatus status, Duration unchangedFor) {
    return switch (status.state()) {
      case CONVERGED -> true;
      case APPROVAL_REQUIRED -> unchangedFor.compareTo(APPROVAL_SETTLE_TIME) >= 0;
      case MANUAL_ACTION_REQUIRED -> unchangedFor.compareTo(MANUAL_ACTION_SETTLE_TIME) >= 0;
      case BLOCKED -> unchangedFor.compareTo(blockedTimeout()) >= 0;
      case RECONCILING -> false;
    };
  }

  /** A command does not wait for operations that were running before its change. */
  private static boolean hasOnlyEarlierOperations(ClusterStatus status, long revision) {
    return status.state() == ClusterStatus.State.RECONCILING
        && status.operations().isPresent()
        && status.runningOperations().stream().allMatch(item -> item.revision() < revision)
        && status.next().isEmpty()
        && status.nodes().stream()
            .allMatch(node -> node.activities().isEmpty() && node.note().isEmpty())
        && status.waiting().stream()
            .allMatch(wait ->
                wait.kind() == PlanResponse.Kind.OPERATION
                    || wait.kind() == PlanResponse.Kind.UNMANAGED
                    || status.runningOperations().stream()
                        .anyMatch(item -> item.waiting().contains(wait)));
  }

  private ExitCode exitCode(ClusterStatus last, long revision) {
    return hasOnlyEarlierOperations(last, revision) ? ExitCode.SUCCESS : exitCode(last);
  }

  private ExitCode exitCode(ClusterStatus last) {
    return switch (last.state()) {
      case CONVERGED -> ExitCode.SUCCESS;
      case APPROVAL_REQUIRED -> reportRemaining(last, ExitCode.APPROVAL_REQUIRED);
      case MANUAL_ACTION_REQUIRED, BLOCKED, RECONCILING ->
          reportRemaining(last, ExitCode.PARTLY_DONE);
    };
  }

  private ExitCode reportRemaining(ClusterStatus last, ExitCode code) {
    console.err().print("Remaining work:\n");
    StatusTables.remaining(last).forEach(table -> table.print(console.err()));
    return code;
  }

  @Override
  public void close() {
    interruptNotice.close();
  }
}
