package org.personalcontainers.cli.context;

import java.util.List;
import org.personalcontainers.cli.client.ClusterContext;
import org.personalcontainers.cli.client.ContextStore;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.HelpPage;
import org.personalcontainers.cli.output.MessageOutput;
import org.personalcontainers.cli.output.OutputFormat;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl context rm}. */
final class ContextRemoveCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return HelpPage.of(
            "pcctl context rm NAME [--dry-run] [--output FORMAT]",
            List.of(
                "Deletes the private key. The certificate is not revoked and stays valid until it"
                    + " expires."),
            List.of("pcctl context rm home"))
        .addPositional(CliOptions.positional(0, "1", "NAME", "Context name"))
        .addOption(CliOptions.dryRun())
        .addOption(OutputFormat.option());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    ContextStore contexts = ContextStore.of(console.environment());
    ClusterContext context = contexts.get(args.matchedPositionalValue(0, ""));
    if (CliOptions.isSet(args, CliOptions.DRY_RUN)) {
      ContextMessages.of(
              context, "Context " + context.name() + " and its credentials would be removed.")
          .print(console.out(), OutputFormat.of(args));
      return ExitCode.SUCCESS;
    }
    MessageOutput result =
        ContextMessages.of(context, "Context " + context.name() + " and its credentials removed.");
    contexts.remove(context);
    result.print(console.out(), OutputFormat.of(args));
    return ExitCode.SUCCESS;
  }
}
