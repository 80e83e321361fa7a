package org.personalcontainers.cli.stack;

import java.util.List;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl stack logs}. */
final class StackLogsCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    CommandSpec spec =
        ApiGetCommand.helpPage(
                "pcctl stack logs STACK [SERVICE] [-f] [OPTIONS]",
                List.of(
                    "Lines are sorted by time and prefixed with their service and node.",
                    "Logs are read from Docker, including those of recently exited containers, and"
                        + " are not stored."),
                List.of(
                    "pcctl stack logs blog",
                    "pcctl stack logs blog web -f --tail 20",
                    "pcctl stack logs blog --since 10m"))
            .addPositional(CliOptions.positional(0, "1", "STACK", "Stack name"))
            .addPositional(
                CliOptions.positional(
                    1, "0..1", "SERVICE", "Service name (default: all services)"));
    return LogOptions.addTo(spec);
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    return LogViewer.show(
        StackChangeFlow.parseName(args.matchedPositionalValue(0, "")),
        args.matchedPositionalValue(1, ""),
        args,
        console);
  }
}
