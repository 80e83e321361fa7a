package org.personalcontainers.cli.operation;

import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.BackupTables;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.storage.BackupMessages;
import org.personalcontainers.core.api.storage.StorageApi;
import org.personalcontainers.core.operation.BackupId;

/** Shows what a restore will do, asks if it replaces data, and follows its operations. */
public record RestoreFlow(Invocation cli) {
  public ExitCode restore(BackupId id, BackupMessages.Restore options) {
    var call = StorageApi.RESTORE_BACKUP.call(options).with(ApiParameters.BACKUP, id);
    return run(cli.isSet(CliOptions.NO_BACKUP) ? call.with(ApiParameters.NO_BACKUP, true) : call);
  }

  public ExitCode run(ApiCall<?, BackupMessages.Started> call) {
    boolean dryRun = cli.isDryRun();
    BackupMessages.Started preview = cli.send(call.dryRun());
    if (dryRun || cli.printsTables()) {
      cli.print(preview, BackupTables.backups(preview.backups(), false));
    }
    preview.warnings().forEach(cli::warn);
    if (preview.replaces()) {
      cli.warn(
          "this replaces the current data with that of "
              + BackupTables.time(preview.backups().getFirst().time())
              + ", and stops its stack meanwhile; "
              + (cli.isSet(CliOptions.NO_BACKUP)
                  ? "the current data is lost"
                  : "its files are backed up first"));
    }
    if (dryRun) {
      return ExitCode.SUCCESS;
    }
    if (preview.replaces() && !cli.confirm("Restore in cluster " + cli.client().cluster() + "?")) {
      return ExitCode.FAILURE;
    }
    return new OperationWatcher(cli).watchAll(cli.send(call).operations(), preview.replaces());
  }
}
