package org.personalcontainers.cli.backup;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.CommandGroup;
import org.personalcontainers.cli.command.Subcommand;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.BackupList;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.operation.BackupId;
import org.personalcontainers.core.spec.StackName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** The {@code pcctl backup} command group. */
public final class BackupCommands implements CommandGroup {
  @Override
  public List<Subcommand<CliCommand>> commands() {
    return List.of(
        new Subcommand<>(
            "init", "Set up nightly backups, and make the first one", new BackupInitCommand()),
        new Subcommand<>(
            "ls",
            "Show what is backed up, what is not, and the last results",
            new BackupListCommand()),
        new Subcommand<>(
            "history", "List the backups in the repository", new BackupHistoryCommand()),
        new Subcommand<>("run", "Make backups now", new BackupRunCommand(false)),
        new Subcommand<>(
            "test", "Prove that the last backups can be restored", new BackupRunCommand(true)),
        new Subcommand<>("files", "List the files in a backup", new BackupFilesCommand()),
        new Subcommand<>(
            "download", "Download a file or a dump from a backup", new BackupDownloadCommand()),
        new Subcommand<>(
            "restore", "Restore a stack, a copy of it, or a file", new BackupRestoreCommand()),
        new Subcommand<>(
            "sheet", "Print the recovery sheet, with the password", new RecoverySheetCommand()));
  }

  static CommandSpec withBackup(CommandSpec spec) {
    return spec.addPositional(
        CliOptions.positional(0, "1", "BACKUP", "Backup ID, or a stack for its last backup"));
  }

  /** An ID takes precedence over a stack whose name looks like one. */
  static BackupId backup(ApiClient client, ParseResult args) {
    String text = args.matchedPositionalValue(0, "");
    if (text.matches("[0-9a-f]{8}")) {
      return new BackupId(text);
    }
    return client.send(ApiEndpoints.LIST_BACKUPS).backups().stream()
        .filter(
            it ->
                it.stack().map(StackName::value).equals(Optional.of(text))
                    && it.reason() != BackupAction.Reason.RESTORE)
        .map(BackupList.Item::id)
        .findFirst()
        .orElseThrow(
            () ->
                CliException.failed(
                    "no backup or stack \""
                        + text
                        + "\"\nTo list backups, run: pcctl backup history"));
  }
}
