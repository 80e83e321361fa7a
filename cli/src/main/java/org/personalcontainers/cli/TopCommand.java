package org.personalcontainers.cli;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.personalcontainers.cli.change.ProgressDisplay;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.TerminalSanitizer;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.cli.output.UsageLabels;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.api.monitoring.ClusterUsage;
import org.personalcontainers.core.api.monitoring.MonitoringApi;
import org.personalcontainers.core.value.NodeName;

/** {@code pcctl top}. */
final class TopCommand {
  private static final String NO_STREAM = "--no-stream";
  private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(2);

  private TopCommand() {}

  static CliCommand command() {
    return CliCommand.api("pcctl top [--no-stream] [--output FORMAT]")
        .description(
            """
            On a terminal, the tables refresh every 2 seconds until you press Ctrl-C.

            For a node, 100% CPU means all of its cores. DISK is the disk that holds Docker's data,
            and TEMP is the hottest sensor. For a service, the values are sums over its containers,
            and 100% CPU means one core, as in docker stats. The busiest service is first.
            """)
        .examples("pcctl top", "pcctl top --no-stream", "pcctl top --output json")
        .flag("Print one measurement and exit", NO_STREAM)
        .runs(TopCommand::run);
  }

  private static ExitCode run(Invocation cli) {
    if (cli.isSet(NO_STREAM) || !cli.printsTables() || !cli.console().isTerminal()) {
      return cli.query(MonitoringApi.GET_USAGE.call(), TopCommand::tables);
    }
    ProgressDisplay display = new ProgressDisplay(cli.console(), OutputFormat.TABLE);
    while (!cli.out().checkError() && !Thread.currentThread().isInterrupted()) {
      display.show(screen(cli.send(MonitoringApi.GET_USAGE), cli.console()));
      LockSupport.parkNanos(REFRESH_INTERVAL.toNanos());
    }
    return ExitCode.SUCCESS;
  }

  /** Omits the least busy services if the terminal is too small. The cursor needs one line. */
  private static List<String> screen(ClusterUsage usage, CliConsole console) {
    List<String> lines = new ArrayList<>(nodes(usage).lines());
    lines.add("");
    lines.addAll(services(usage).lines());
    int height = Math.max(1, console.environment().terminalHeight().orElse(Integer.MAX_VALUE) - 1);
    if (lines.size() > height) {
      int hidden = lines.size() - height + 1;
      lines.subList(height - 1, lines.size()).clear();
      lines.add(hidden + " more lines; to see all, run: pcctl top " + NO_STREAM);
    }
    return lines;
  }

  private static List<TextTable> tables(ClusterUsage usage) {
    return List.of(nodes(usage), services(usage));
  }

  private static TextTable nodes(ClusterUsage usage) {
    var rows = TextTable.builder("NODE", "CPU", "MEMORY", "DISK", "TEMP", "STATUS");
    for (ClusterUsage.Node node : usage.nodes()) {
      String name = node.name().value();
      String error = TerminalSanitizer.sanitize(node.error().orElse("").replace('\n', ' '));
      rows.add(
          node.usage()
              .map(machine -> row(name, machine))
              .orElse(List.of(name, "-", "-", "-", "-", "Unreachable: " + error)));
    }
    return rows.build();
  }

  private static List<String> row(String name, ClusterUsage.Machine machine) {
    return List.of(
        name,
        UsageLabels.cpu(machine),
        UsageLabels.memory(machine),
        UsageLabels.disk(machine),
        machine.temperatureCelsius().map(celsius -> celsius + "°C").orElse("-"),
        "Reachable");
  }

  private static TextTable services(ClusterUsage usage) {
    var rows = TextTable.builder("SERVICE", "CPU", "MEMORY", "CONTAINERS", "NODES");
    usage.services().stream()
        .sorted(Comparator.comparingLong(ClusterUsage.Service::cpuMillicores).reversed())
        .forEach(service ->
            rows.add(
                service.name().value(),
                format("%.1f%%", service.cpuMillicores() / 10.0),
                ByteSizes.format(service.memoryUsedBytes()),
                String.valueOf(service.containers()),
                service.nodes().stream().map(NodeName::value).collect(Collectors.joining(","))));
    return rows.build();
  }

  private static String format(String pattern, double value) {
    return String.format(Locale.ROOT, pattern, value);
  }
}
