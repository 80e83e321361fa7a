package org.personalcontainers.cli.app;

import java.util.List;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.stack.LogOptions;
import org.personalcontainers.cli.stack.LogViewer;
import org.personalcontainers.cli.stack.StackChangeFlow;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl app logs}. */
final class AppLogsCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    CommandSpec spec =
        ApiGetCommand.helpPage(
                "pcctl app logs APP [-f] [OPTIONS]",
                List.of("Works like pcctl stack logs."),
                List.of("pcctl app logs podinfo", "pcctl app logs podinfo -f --tail 20"))
            .addPositional(CliOptions.positional(0, "1", "APP", "App name"));
    return LogOptions.addTo(spec);
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    return LogViewer.show(
        StackChangeFlow.parseName(args.matchedPositionalValue(0, "")), "", args, console);
  }
}
