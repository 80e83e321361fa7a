package org.personalcontainers.cli.backup;

import java.time.ZoneId;
import java.util.List;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.operation.OperationWatcher;
import org.personalcontainers.cli.output.MessageOutput;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.BackupMessages;
import org.personalcontainers.core.api.OperationList;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.spec.TimeZoneName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl backup init}. */
final class BackupInitCommand implements CliCommand {
  private static final String APPEND_ONLY = "--append-only";

  @Override
  public CommandSpec spec() {
    return RepositoryOptions.add(
            ApiGetCommand.helpPage(
                "pcctl backup init REPOSITORY [OPTIONS]",
                List.of(
                    "Creates a restic repository or opens an existing one, adds a nightly schedule to",
                    "cluster.yml, prints a recovery sheet and makes the first backup. Run it again to change",
                    "the repository or its credentials. The password is generated unless you give one."),
                List.of(
                    "pcctl backup init sftp:backup@nas.lan:/backups --ssh-key ~/.ssh/backup",
                    "pcctl backup init s3:s3.example.org/bucket --env-file s3.env",
                    "pcctl backup init /mnt/nas/backups")))
        .addOption(
            CliOptions.flag(
                "Never delete old backups, because the repository forbids it", APPEND_ONLY))
        .addOption(CliOptions.dryRun())
        .addOption(CliOptions.noWait());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    var setup =
        new BackupMessages.Setup(
            RepositoryOptions.read(args, console, false),
            CliOptions.isSet(args, APPEND_ONLY),
            new TimeZoneName(ZoneId.systemDefault().getId()));
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      if (CliOptions.isSet(args, CliOptions.DRY_RUN)) {
        String repository =
            client.send(ApiEndpoints.SET_UP_BACKUPS.call(setup).dryRun()).repository().value();
        MessageOutput.of(
                "repository",
                repository,
                "Would set up backups to " + repository + ", which is reachable")
            .print(console.out(), OutputFormat.of(args));
        return ExitCode.SUCCESS;
      }
      RecoverySheetCommand.print(
          client, client.send(ApiEndpoints.SET_UP_BACKUPS.call(setup)), args, console);
      OperationList started =
          client.send(ApiEndpoints.START_BACKUPS.call(new BackupMessages.Selection(List.of())));
      OperationWatcher watcher = new OperationWatcher(client, args, console);
      if (OutputFormat.of(args) != OutputFormat.TABLE) {
        return CliOptions.isSet(args, CliOptions.NO_WAIT)
                || started.operations().stream()
                    .allMatch(it -> watcher.follow(it.id()).state() == Operation.State.SUCCEEDED)
            ? ExitCode.SUCCESS
            : ExitCode.FAILURE;
      }
      ExitCode code = watcher.watchAll(started.operations(), false);
      console.hint(
          "Keep the recovery sheet outside the cluster. To see what is covered, run: pcctl backup ls");
      return code;
    }
  }
}
