package org.personalcontainers.cli.backup;

import java.util.List;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.BackupTables;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.BackupList;
import org.personalcontainers.core.json.JsonCodec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl backup history}. */
final class BackupHistoryCommand implements CliCommand {
  private static final String ALL = "--all";

  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
            "pcctl backup history [STACK] [--all] [--output FORMAT]",
            List.of("Lists the complete backups, newest first, also those of removed stacks."),
            List.of("pcctl backup history", "pcctl backup history gitea"))
        .addPositional(CliOptions.positional(0, "0..1", "STACK", "Stack name (default: all)"))
        .addOption(CliOptions.flag("Include other clusters that use the repository", ALL));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    boolean all = CliOptions.isSet(args, ALL);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      List<BackupList.Item> backups =
          client
              .send(ApiEndpoints.LIST_BACKUPS.with(ApiParameters.ALL_CLUSTERS, all))
              .backups()
              .stream()
              .filter(
                  it ->
                      !args.hasMatchedPositional(0)
                          || BackupTables.name(it.stack())
                              .equals(args.matchedPositionalValue(0, "")))
              .toList();
      new ResponseOutput<>(
              JsonCodec.large(BackupList.class),
              new BackupList(backups),
              List.of(BackupTables.backups(backups, all)))
          .print(console.out(), OutputFormat.of(args));
      return ExitCode.SUCCESS;
    }
  }
}
