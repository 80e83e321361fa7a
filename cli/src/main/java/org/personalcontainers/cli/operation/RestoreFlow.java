package org.personalcontainers.cli.operation;

import java.util.List;
import org.personalcontainers.cli.change.ConfirmationPrompt;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.BackupTables;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.BackupMessages;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.operation.BackupId;
import picocli.CommandLine.ParseResult;

/** Shows what a restore will do, asks if it replaces data, and follows its operations. */
public record RestoreFlow(ApiClient client, ParseResult args, CliConsole console) {
  public ExitCode restore(BackupId id, BackupMessages.Restore options) {
    var call = ApiEndpoints.RESTORE_BACKUP.call(options).with(ApiParameters.BACKUP, id);
    return run(
        CliOptions.isSet(args, CliOptions.NO_BACKUP)
            ? call.with(ApiParameters.NO_BACKUP, true)
            : call);
  }

  public ExitCode run(ApiCall<?, BackupMessages.Started> call) {
    boolean dryRun = CliOptions.isSet(args, CliOptions.DRY_RUN);
    BackupMessages.Started preview = client.send(call.dryRun());
    if (dryRun || OutputFormat.of(args) == OutputFormat.TABLE) {
      new ResponseOutput<>(
              JsonCodec.of(BackupMessages.Started.class),
              preview,
              List.of(BackupTables.backups(preview.backups(), false)))
          .print(console.out(), OutputFormat.of(args));
    }
    preview.warnings().forEach(console::warn);
    if (preview.replaces()) {
      console.warn(
          "this replaces the current data with that of "
              + BackupTables.time(preview.backups().getFirst().time())
              + ", and stops its stack meanwhile; "
              + (CliOptions.isSet(args, CliOptions.NO_BACKUP)
                  ? "that data is lost"
                  : "its files are backed up first"));
    }
    if (dryRun) {
      return ExitCode.SUCCESS;
    }
    if (preview.replaces()
        && ConfirmationPrompt.confirm("Restore in cluster " + client.cluster() + "?", args, console)
            != ConfirmationPrompt.Choice.YES) {
      return ExitCode.FAILURE;
    }
    return new OperationWatcher(client, args, console)
        .watchAll(client.send(call).operations(), preview.replaces());
  }
}
