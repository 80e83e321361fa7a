package org.personalcontainers.cli.operation;

import java.util.List;
import java.util.stream.Stream;
import org.personalcontainers.cli.output.TerminalSanitizer;
import org.personalcontainers.core.api.OperationList;
import org.personalcontainers.core.operation.OperationProgress;

/** Formats operations for the terminal. */
final class OperationText {
  private OperationText() {}

  static List<String> progress(OperationList.Item item) {
    String phase = item.progress().map(OperationProgress::text).orElse("running");
    return Stream.concat(
            Stream.of(name(item) + ": " + phase),
            item.waiting().stream().map(wait -> "  " + wait.text()))
        .map(TerminalSanitizer::sanitize)
        .toList();
  }

  static String result(OperationList.Item item) {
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
}
