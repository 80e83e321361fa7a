package org.personalcontainers.cli.operation;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.output.HumanDurations;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TerminalSanitizer;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.operation.Operation;

/** Formats operations for the terminal. */
final class OperationText {
  private OperationText() {}

  static List<String> progress(OperationList.Item item) {
    return Stream.concat(
            Stream.of(name(item) + ": " + item.phase()),
            item.waiting().stream().map(wait -> "  " + wait.text()))
        .map(TerminalSanitizer::sanitize)
        .toList();
  }

  static String result(OperationList.Item item) {
    if (item.isPoweringOff()) {
      return "The nodes are powering off. To start the cluster and its stacks, power them on.";
    }
    String message = item.message().map(": "::concat).orElse(".");
    return name(item)
        + switch (item.state()) {
          case SUCCEEDED -> " succeeded" + message;
          case FAILED -> " failed" + message;
          case CANCELED -> " was " + item.message().orElse("canceled") + ".";
          case RUNNING ->
              " is waiting. To continue, run: pcctl operation show " + item.id() + " --watch";
        };
  }

  static String name(OperationList.Item item) {
    return "Operation " + item.id() + " (" + item.description() + ")";
  }

  static String status(OperationList.Item item) {
    return item.state() == Operation.State.RUNNING
            && (item.progress().isPresent() || !item.waiting().isEmpty())
        ? "Running: " + item.phase()
        : StateLabels.ofConstant(item.state().name());
  }

  static String duration(OperationList.Item item) {
    return item.startedAt()
        .map(start -> between(start, item.finishedAt().orElseGet(Instant::now)))
        .orElse("-");
  }

  /** The clocks of the cluster and of this machine can differ. */
  static String between(Instant start, Instant end) {
    return HumanDurations.format(start.isAfter(end) ? Duration.ZERO : Duration.between(start, end));
  }

  /** Prints the text, or the operation as JSON or YAML. */
  static void print(OperationList.Item item, String text, Invocation cli) {
    TextTable table = TextTable.ofRow(text);
    cli.print(item, table);
  }
}
