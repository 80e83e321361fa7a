package org.personalcontainers.cli.backup;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.BackupFiles;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.json.JsonCodec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl backup files}. */
final class BackupFilesCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return BackupCommands.withBackup(
            ApiGetCommand.helpPage(
                "pcctl backup files BACKUP [PATH] [--output FORMAT]",
                List.of(
                    "Without a path, lists the mounts and dumps. The path of a mount is SERVICE:/PATH."),
                List.of("pcctl backup files gitea", "pcctl backup files 4f2a91c7 web:/data/conf")))
        .addPositional(CliOptions.positional(1, "0..1", "PATH", "A directory in the backup"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      BackupFiles files =
          client.send(
              ApiEndpoints.LIST_BACKUP_FILES
                  .with(ApiParameters.BACKUP, BackupCommands.backup(client, args))
                  .withOptional(
                      ApiParameters.BACKUP_PATH,
                      Optional.ofNullable(args.matchedPositionalValue(1, null))));
      List<List<String>> rows = new ArrayList<>(List.of(List.of("PATH", "SIZE", "MODIFIED")));
      files
          .entries()
          .forEach(
              entry ->
                  rows.add(
                      List.of(
                          entry.path() + (entry.type() == BackupFiles.Type.DIRECTORY ? "/" : ""),
                          entry.bytes().map(ByteSizes::format).orElse("-"),
                          entry.modified().map(BackupTables::time).orElse("-"))));
      new ResponseOutput<>(JsonCodec.large(BackupFiles.class), files, List.of(new TextTable(rows)))
          .print(console.out(), OutputFormat.of(args));
      if (files.truncated()) {
        console.warn(
            "the directory has more than "
                + BackupFiles.MAX_ENTRIES
                + " entries; to list all, use restic");
      }
      return ExitCode.SUCCESS;
    }
  }
}
