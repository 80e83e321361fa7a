package org.personalcontainers.cli.backup;

import java.util.List;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.HelpPage;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl backup download}. */
final class BackupDownloadCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return BackupCommands.withBackup(
            HelpPage.of(
                "pcctl backup download BACKUP PATH",
                List.of(
                    "Writes a file or a dump to standard output. To find its path, run pcctl backup files."),
                List.of(
                    "pcctl backup download gitea db.sql > db.sql",
                    "pcctl backup download 4f2a91c7 web:/data/conf/app.ini")))
        .addPositional(CliOptions.positional(1, "1", "PATH", "A file in the backup"))
        .addOption(EndpointResolver.option());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      client.download(
          ApiEndpoints.DOWNLOAD_BACKUP_FILE
              .with(ApiParameters.BACKUP, BackupCommands.backup(client, args))
              .with(ApiParameters.BACKUP_PATH, args.matchedPositionalValue(1, "")),
          console.out());
      if (console.out().checkError()) {
        throw CliException.failed("cannot write the whole file to standard output");
      }
      return ExitCode.SUCCESS;
    }
  }
}
