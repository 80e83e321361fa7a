package org.personalcontainers.cli.stack;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.cli.output.TerminalSanitizer;
import org.personalcontainers.core.api.workload.StackLogs;
import org.personalcontainers.core.json.JsonCodec;

/** Prints container log lines, each prefixed with its service and node. */
final class LogPrinter {
  private static final JsonCodec<StackLogs> CODEC = JsonCodec.large(StackLogs.class);

  private final CliConsole console;
  private final OutputFormat format;
  private final Set<String> printedNotices = new HashSet<>();
  private int prefixWidth;
  private boolean started;

  LogPrinter(CliConsole console, OutputFormat format) {
    this.console = console;
    this.format = format;
  }

  /**
   * Prints a response. Each notice goes to standard error once. In JSON and YAML output, only the
   * first response is printed if it has no lines, because an empty one arrives every few seconds
   * while following.
   */
  void print(StackLogs logs) {
    if (format == OutputFormat.TABLE) {
      logs.lines().forEach(line -> prefixWidth = Math.max(prefixWidth, prefix(line).length()));
      logs.lines().forEach(this::print);
    } else if (!started) {
      new ResponseOutput<>(CODEC, logs, List.of()).print(console.out(), format);
    } else if (!logs.lines().isEmpty()) {
      new ResponseOutput<>(CODEC, logs, List.of()).printStreamItem(console.out(), format);
    }
    started = true;
    console.out().flush();
    logs.notices().stream().filter(printedNotices::add).forEach(console::warn);
  }

  private void print(StackLogs.Line line) {
    String prefix = prefix(line);
    String text = console.isTerminal() ? TerminalSanitizer.sanitize(line.text()) : line.text();
    console.out().print(prefix + " ".repeat(prefixWidth - prefix.length()) + " | " + text + "\n");
  }

  private static String prefix(StackLogs.Line line) {
    return line.service() + "@" + line.node();
  }
}
