package org.personalcontainers.cli.context;

import java.util.List;
import org.personalcontainers.cli.client.ClusterContext;
import org.personalcontainers.cli.client.ContextStore;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.HelpPage;
import org.personalcontainers.cli.output.OutputFormat;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl context use}. */
final class ContextUseCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return HelpPage.of(
            "pcctl context use NAME [--dry-run] [--output FORMAT]",
            List.of(
                "On a manager node, pcctl uses the local cluster regardless of the current"
                    + " context."),
            List.of("pcctl context use home"))
        .addPositional(CliOptions.positional(0, "1", "NAME", "Context name"))
        .addOption(CliOptions.dryRun())
        .addOption(OutputFormat.option());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    ContextStore contexts = ContextStore.of(console.environment());
    ClusterContext context = contexts.get(args.matchedPositionalValue(0, ""));
    if (CliOptions.isSet(args, CliOptions.DRY_RUN)) {
      ContextMessages.of(context, "Current context would be " + context.name() + ".")
          .print(console.out(), OutputFormat.of(args));
      return ExitCode.SUCCESS;
    }
    contexts.use(context);
    ContextMessages.switchedTo(context, console).print(console.out(), OutputFormat.of(args));
    return ExitCode.SUCCESS;
  }
}
