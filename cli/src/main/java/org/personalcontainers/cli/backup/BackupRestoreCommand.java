package org.personalcontainers.cli.backup;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.operation.RestoreFlow;
import org.personalcontainers.core.api.BackupMessages;
import org.personalcontainers.core.spec.StackName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl backup restore}. */
final class BackupRestoreCommand implements CliCommand {
  private static final String AS = "--as";

  @Override
  public CommandSpec spec() {
    return BackupCommands.withBackup(
            ApiGetCommand.helpPage(
                "pcctl backup restore BACKUP [PATH] [--as NAME] [OPTIONS]",
                List.of(
                    "Restores a stack with its compose file, settings, secrets, images and data. If the stack",
                    "exists, asks first, stops it, and backs up its files as they are.",
                    "With a path, restores one file or directory. If that exists, the restored one is put",
                    "beside it. With --as, restores a copy that has no domains or ports, and no access to",
                    "networks or data outside itself."),
                List.of(
                    "pcctl backup restore gitea",
                    "pcctl backup restore 4f2a91c7 --as gitea-old",
                    "pcctl backup restore gitea web:/data/conf/app.ini")))
        .addPositional(
            CliOptions.positional(1, "0..1", "PATH", "A file or a directory in the backup"))
        .addOption(CliOptions.value("NAME", "Restore an isolated copy under this name", AS))
        .addOption(CliOptions.noBackup())
        .addOption(CliOptions.yes())
        .addOption(CliOptions.dryRun());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    var options =
        new BackupMessages.Restore(
            CliOptions.find(args, AS).map(name -> CliOptions.parse(name, StackName::new)),
            Optional.ofNullable(args.matchedPositionalValue(1, null)));
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      return new RestoreFlow(client, args, console)
          .restore(BackupCommands.backup(client, args), options);
    }
  }
}
