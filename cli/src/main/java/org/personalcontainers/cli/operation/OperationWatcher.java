package org.personalcontainers.cli.operation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.personalcontainers.cli.change.ApprovalPrompt;
import org.personalcontainers.cli.change.InterruptNotice;
import org.personalcontainers.cli.change.LongPoller;
import org.personalcontainers.cli.change.ProgressDisplay;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.client.UnreachableRetry;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.TerminalSanitizer;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.control.ApprovalList;
import org.personalcontainers.core.api.control.ControlApi;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.ledger.ApprovalId;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationId;

/**
 * Shows the progress of an operation until it ends, and prompts for its approvals or grants them
 * with {@code --yes}. If the user interrupts it, the operation continues.
 */
public record OperationWatcher(Invocation cli) {
  private static final Duration LONG_POLL = Duration.ofSeconds(5);
  private static final Duration BACKUP_POLL_INTERVAL = Duration.ofMillis(400);
  private static final Duration REBOOT_TIME = Duration.ofMinutes(15);

  /**
   * Follows the operation and prints its result. Returns 0 if it succeeded, 1 if it failed or was
   * canceled, 4 if an approval was not given, and 5 if it needs a manual action.
   */
  public ExitCode watch(OperationId id) {
    return report(follow(id));
  }

  /** Like {@link #watch}, for an operation that the user has already confirmed as a whole. */
  public ExitCode watchConfirmed(OperationId id) {
    return report(follow(id, approval -> approval.operation().equals(Optional.of(id))));
  }

  /** Follows operations that run in turn, and returns the first exit code that is not 0. */
  public ExitCode watchAll(List<OperationList.Item> operations, boolean confirmed) {
    if (!operations.isEmpty()
        && !cli.isSet(CliOptions.NO_WAIT)
        && operations.stream().allMatch(it -> it.kind().usesRepository())) {
      return firstFailure(followBackups(operations, confirmed));
    }
    List<OperationList.Item> results = new ArrayList<>();
    for (OperationList.Item each : operations) {
      boolean waits = !cli.isSet(CliOptions.NO_WAIT);
      OperationList.Item last =
          waits
              ? follow(
                  each.id(),
                  approval -> confirmed && approval.operation().equals(Optional.of(each.id())))
              : each;
      results.add(last);
      if (cli.printsTables()) {
        OperationText.print(
            last,
            waits ? OperationText.result(last) : OperationText.name(last) + " has started.",
            cli);
      }
    }
    ExitCode code = firstFailure(results);
    return cli.isSet(CliOptions.NO_WAIT) ? ExitCode.SUCCESS : code;
  }

  /** Also prints the results as JSON or YAML. */
  private ExitCode firstFailure(List<OperationList.Item> results) {
    cli.print(new OperationList(results));
    return results.stream()
        .map(OperationWatcher::exitCode)
        .filter(code -> code != ExitCode.SUCCESS)
        .findFirst()
        .orElse(ExitCode.SUCCESS);
  }

  /**
   * A terminal gets one updating line for each stack, and a pipe one line for each finished part.
   */
  private List<OperationList.Item> followBackups(
      List<OperationList.Item> started, boolean confirmed) {
    ProgressDisplay progress = new ProgressDisplay(cli.console(), cli.format());
    String resumeHint =
        "The operations continue in the background. To list them, run: "
            + cli.client().withContext("pcctl operation ls");
    var poller =
        new LongPoller<>(cli.client(), ControlApi.LIST_OPERATIONS.call(), progress, resumeHint);
    BackupProgressText text = new BackupProgressText();
    SequencedSet<String> finished = new LinkedHashSet<>();
    List<OperationList.Item> items = new ArrayList<>(started);
    int width =
        items.stream().mapToInt(it -> BackupProgressText.name(it).length()).max().orElseThrow();
    long start = System.nanoTime();
    try (var _ = new InterruptNotice(progress, resumeHint)) {
      boolean continues = true;
      while (continues) {
        List<OperationList.Item> all = poller.next(poller.request()).operations();
        items.replaceAll(old -> refreshed(old, all));
        continues =
            items.stream().anyMatch(it -> it.state() == Operation.State.RUNNING)
                && items.stream()
                    .allMatch(item ->
                        approve(
                            item,
                            progress,
                            approval ->
                                confirmed && approval.operation().equals(Optional.of(item.id()))));
        Duration now = Duration.ofNanos(System.nanoTime());
        for (OperationList.Item item : items) {
          Stream.concat(
                  item.finishedParts().stream(),
                  Stream.of(BackupProgressText.result(item))
                      .filter(_ -> item.state() != Operation.State.RUNNING))
              .forEach(line ->
                  finished.add(
                      TerminalSanitizer.sanitize(BackupProgressText.name(item) + ": " + line)));
        }
        if (cli.console().isTerminal()) {
          progress.showLines(
              items.stream()
                  .map(it ->
                      new ProgressDisplay.Line(
                          BackupProgressText.name(it),
                          width,
                          TerminalSanitizer.sanitize(text.status(it, now))))
                  .toList());
        } else {
          progress.show(List.copyOf(finished));
        }
        if (continues) {
          UnreachableRetry.pause(BACKUP_POLL_INTERVAL);
        }
      }
    }
    if (cli.printsTables()) {
      printSummary(items, progress, Duration.ofNanos(System.nanoTime() - start));
    }
    return items;
  }

  private OperationList.Item refreshed(OperationList.Item old, List<OperationList.Item> all) {
    return all.stream()
        .filter(it -> it.id().equals(old.id()))
        .findFirst()
        .orElseGet(() ->
            old.state() == Operation.State.RUNNING
                ? cli.send(ControlApi.GET_OPERATION.with(ApiParameters.OPERATION, old.id()))
                : old);
  }

  /** Prints the results again on a terminal, because its updating lines are cut off at the edge. */
  private void printSummary(
      List<OperationList.Item> items, ProgressDisplay progress, Duration elapsed) {
    if (cli.console().isTerminal()) {
      progress.show(List.of());
    }
    items.stream()
        .filter(it -> cli.console().isTerminal() || it.state() == Operation.State.RUNNING)
        .forEach(it ->
            cli.out()
                .println(
                    TerminalSanitizer.sanitize(
                        BackupProgressText.name(it) + ": " + BackupProgressText.result(it))));
    cli.out().println(BackupProgressText.summary(items, elapsed));
  }

  private ExitCode report(OperationList.Item last) {
    OperationText.print(last, OperationText.result(last), cli);
    return exitCode(last);
  }

  /** Returns the operation when it has ended or cannot continue without the user. */
  public OperationList.Item follow(OperationId id) {
    return follow(id, _ -> false);
  }

  private OperationList.Item follow(OperationId id, Predicate<ApprovalList.Approval> confirmed) {
    ProgressDisplay progress = new ProgressDisplay(cli.console(), cli.format());
    String resumeHint =
        "The operation continues in the background. To resume watching, run: "
            + cli.client().withContext("pcctl operation show " + id + " --watch");
    LongPoller<OperationList.Item> poller =
        new LongPoller<>(
            cli.client(),
            ControlApi.GET_OPERATION.with(ApiParameters.OPERATION, id),
            progress,
            resumeHint);
    try (var _ = new InterruptNotice(progress, resumeHint)) {
      String hash = "";
      while (true) {
        OperationList.Item item = poller.next(hash, LONG_POLL);
        boolean unchanged = item.hash().equals(hash);
        hash = item.hash();
        if (item.kind() == OperationList.Kind.MAINTAIN_NODES) {
          poller =
              new LongPoller<>(cli.client(), poller.request(), progress, resumeHint, REBOOT_TIME);
        }
        if (item.state() != Operation.State.RUNNING || item.isPoweringOff()) {
          progress.show(List.of());
          return item;
        }
        boolean hasDetails = item.progress().isPresent() || !item.waiting().isEmpty();
        if ((hasDetails || unchanged) && !waitsFor(item, PlanResponse.Kind.APPROVAL)) {
          progress.show(OperationText.progress(item));
        }
        if (!approve(item, progress, confirmed)
            || (unchanged && waitsFor(item, PlanResponse.Kind.MANUAL_ACTION))) {
          return item;
        }
      }
    }
  }

  /** Returns false if an approval is needed and was not given. */
  private boolean approve(
      OperationList.Item item,
      ProgressDisplay progress,
      Predicate<ApprovalList.Approval> confirmed) {
    List<ApprovalId> needed =
        item.waiting().stream().flatMap(wait -> wait.approval().stream()).toList();
    if (needed.isEmpty()) {
      return true;
    }
    if (!cli.console().isTerminal() && !cli.isSet(CliOptions.YES)) {
      progress.show(OperationText.progress(item));
      return false;
    }
    ApprovalPrompt prompt = new ApprovalPrompt(cli);
    for (ApprovalList.Approval approval : prompt.list()) {
      if (needed.contains(approval.id()) && approval.state() == ApprovalList.State.PENDING) {
        progress.show(List.of());
        if (!confirmed.test(approval) && !prompt.confirm(approval)) {
          return false;
        }
        prompt.approve(approval);
      }
    }
    return true;
  }

  public static ExitCode exitCode(OperationList.Item item) {
    if (item.isPoweringOff()) {
      return ExitCode.SUCCESS;
    }
    return switch (item.state()) {
      case SUCCEEDED -> ExitCode.SUCCESS;
      case FAILED, CANCELED -> ExitCode.FAILURE;
      case RUNNING ->
          waitsFor(item, PlanResponse.Kind.APPROVAL)
              ? ExitCode.APPROVAL_REQUIRED
              : ExitCode.PARTLY_DONE;
    };
  }

  private static boolean waitsFor(OperationList.Item item, PlanResponse.Kind kind) {
    return item.waiting().stream().anyMatch(wait -> wait.kind() == kind);
  }
}
