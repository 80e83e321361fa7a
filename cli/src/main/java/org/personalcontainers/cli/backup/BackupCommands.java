package org.personalcontainers.cli.backup;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.declaration.CommandGroup;
import org.personalcontainers.cli.operation.OperationWatcher;
import org.personalcontainers.cli.operation.RestoreFlow;
import org.personalcontainers.cli.output.BackupTables;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.api.storage.BackupList;
import org.personalcontainers.core.api.storage.BackupMessages;
import org.personalcontainers.core.api.storage.BackupStatus;
import org.personalcontainers.core.api.storage.StorageApi;
import org.personalcontainers.core.api.workload.FileListing;
import org.personalcontainers.core.backup.RepositoryAccess;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.operation.BackupId;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.TimeZoneName;

/** The {@code pcctl backup} command group. */
public final class BackupCommands {
  private static final String APPEND_ONLY = "--append-only";
  private static final String ALL = "--all";
  private static final String AS = "--as";

  @SuppressWarnings("InlineFormatString") // The text is easier to read on its own.
  private static final String SHEET =
      """
      RECOVERY SHEET for cluster %s
      Print it, or save it in a password manager. Without it, nobody can read the backups.

      Repository:   %s
      Password:     %s
      Recovery key: %s
      %s
      To restore everything, create a new cluster, and run on one of its nodes:
        pcctl cluster restore %2$s%s
      To read the backups without a cluster, run:
        restic --repo %2$s snapshots

      """;

  private BackupCommands() {}

  public static CommandGroup group() {
    return new CommandGroup()
        .add("init", "Set up nightly backups, and make the first one", BackupCommands::initCommand)
        .add(
            "ls",
            "Show what is backed up, what is not, and the last results",
            BackupCommands::listCommand)
        .add("history", "List the backups in the repository", BackupCommands::historyCommand)
        .add("run", "Make backups now", new BackupRunCommand(false)::command)
        .add(
            "test",
            "Prove that the last backups can be restored",
            new BackupRunCommand(true)::command)
        .add("files", "List the files in a backup", BackupCommands::filesCommand)
        .add("download", "Download a file or a dump from a backup", BackupCommands::downloadCommand)
        .add("restore", "Restore a stack, a copy of it, or a file", BackupCommands::restoreCommand)
        .add("passwd", "Give the repository a new password", BackupCommands::passwordCommand)
        .add("sheet", "Print the recovery sheet, with the password", BackupCommands::sheetCommand);
  }

  private static CliCommand withBackup(CliCommand command) {
    return command.argument("BACKUP", "Backup ID, or a stack for its last backup");
  }

  /** An ID takes precedence over a stack whose name looks like one. */
  private static BackupId backup(Invocation cli) {
    String text = cli.argument(0);
    if (text.matches("[0-9a-f]{8}")) {
      return new BackupId(text);
    }
    return cli.send(StorageApi.LIST_BACKUPS).backups().stream()
        .filter(it ->
            it.stack().map(StackName::value).equals(Optional.of(text))
                && it.reason() != BackupAction.Reason.RESTORE)
        .map(BackupList.Item::id)
        .findFirst()
        .orElseThrow(() ->
            CliException.failed(
                "no backup or stack \"" + text + "\"\nTo list backups, run: pcctl backup history"));
  }

  private static CliCommand initCommand() {
    return CliCommand.api("pcctl backup init REPOSITORY [OPTIONS]")
        .description(
            """
            Creates a restic repository or opens an existing one, adds a nightly schedule to
            cluster.yml, prints a recovery sheet and makes the first backup. Run it again to change
            the repository or its credentials. The password is generated unless you give one.
            """)
        .examples(
            "pcctl backup init sftp:backup@nas.lan:/backups --ssh-key ~/.ssh/backup",
            "pcctl backup init s3:s3.example.org/bucket --env-file s3.env",
            "pcctl backup init /mnt/nas/backups")
        .with(RepositoryOptions::add)
        .flag("Never delete old backups, because the repository forbids it", APPEND_ONLY)
        .add(CliOptions.dryRun(), CliOptions.noWait())
        .runs(BackupCommands::init);
  }

  private static ExitCode init(Invocation cli) {
    var setup =
        new BackupMessages.Setup(
            RepositoryOptions.read(cli, false),
            cli.isSet(APPEND_ONLY),
            new TimeZoneName(ZoneId.systemDefault().getId()));
    if (cli.isDryRun()) {
      String repository =
          cli.send(StorageApi.SET_UP_BACKUPS.call(setup).dryRun()).repository().value();
      return cli.printMessage(
          "repository",
          repository,
          "Would set up backups to " + repository + ", which is reachable");
    }
    printSheet(cli.send(StorageApi.SET_UP_BACKUPS.call(setup)), cli);
    OperationList started =
        cli.send(StorageApi.START_BACKUPS.call(new BackupMessages.Selection(List.of())));
    OperationWatcher watcher = new OperationWatcher(cli);
    if (!cli.printsTables()) {
      return cli.isSet(CliOptions.NO_WAIT)
              || started.operations().stream()
                  .allMatch(it -> watcher.follow(it.id()).state() == Operation.State.SUCCEEDED)
          ? ExitCode.SUCCESS
          : ExitCode.FAILURE;
    }
    ExitCode code = watcher.watchAll(started.operations(), false);
    cli.hint(
        "Keep the recovery sheet outside the cluster. To see what is covered, run: pcctl backup ls");
    return code;
  }

  private static CliCommand listCommand() {
    return CliCommand.api("pcctl backup ls [--output FORMAT]")
        .description(
            """
            Each stack has its own backups. The row (cluster) has cluster.yml, the users, the
            secrets, the certificates and the shared files that belong to no stack.
            """)
        .examples("pcctl backup ls")
        .runs(BackupCommands::list);
  }

  private static ExitCode list(Invocation cli) {
    BackupStatus status = cli.send(StorageApi.GET_BACKUP_STATUS.with(ApiParameters.COVERAGE, true));
    String summary =
        status
            .settings()
            .map(it ->
                "Repository %s; next backup: %s"
                    .formatted(
                        it.repository(),
                        status
                            .nextBackup()
                            .map(BackupTables::time)
                            .orElse(it.paused() ? "paused" : "never")))
            .orElse("Backups are not set up. To set them up, run: pcctl backup init REPOSITORY");
    List<List<String>> missing = new ArrayList<>();
    status
        .notCovered()
        .forEach(it -> missing.add(List.of(BackupTables.name(it.stack()), it.name(), it.reason())));
    List<List<String>> problems = new ArrayList<>();
    for (BackupStatus.Target target : status.targets()) {
      Stream.of(
              target.backup().failure().map(it -> "the backup failed: " + it.message()).stream(),
              target
                  .restoreTest()
                  .failure()
                  .map(it -> "the restore test failed: " + it.message())
                  .stream(),
              target.backup().success().stream().flatMap(it -> it.warnings().stream()))
          .flatMap(lines -> lines)
          .forEach(line -> problems.add(List.of(BackupTables.name(target.stack()), line)));
    }
    return cli.print(
        status,
        TextTable.ofRow(summary),
        BackupTables.results(status, true),
        table(missing, "STACK", "NOT COVERED", "REASON"),
        table(problems, "STACK", "PROBLEM"));
  }

  private static TextTable table(List<List<String>> rows, String... headings) {
    return new TextTable(
        rows.isEmpty()
            ? rows
            : Stream.concat(Stream.of(List.of(headings)), rows.stream()).toList());
  }

  private static CliCommand historyCommand() {
    return CliCommand.api("pcctl backup history [STACK] [--all] [--output FORMAT]")
        .description("Lists the complete backups, newest first, also those of removed stacks.")
        .examples("pcctl backup history", "pcctl backup history gitea")
        .optionalArgument("STACK", "Stack name (default: all)")
        .flag("Include other clusters that use the repository", ALL)
        .runs(BackupCommands::history);
  }

  private static ExitCode history(Invocation cli) {
    boolean all = cli.isSet(ALL);
    BackupList list = cli.send(StorageApi.LIST_BACKUPS.with(ApiParameters.ALL_CLUSTERS, all));
    if (list.unverified() > 0) {
      cli.warn(
          "%d of the repository's backups cannot be verified with this cluster's recovery key, and are not listed"
                  .formatted(list.unverified())
              + "\nIf they belong to a lost cluster, give its key to pcctl backup init with --key-file.");
    }
    List<BackupList.Item> backups =
        list.backups().stream()
            .filter(
                it -> !cli.hasArgument(0) || BackupTables.name(it.stack()).equals(cli.argument(0)))
            .toList();
    return cli.print(
        new BackupList(backups, list.unverified()), BackupTables.backups(backups, all));
  }

  private static CliCommand filesCommand() {
    return CliCommand.api("pcctl backup files BACKUP [PATH] [--output FORMAT]")
        .description(
            "Without a path, lists the mounts and dumps. The path of a mount is SERVICE:/PATH.")
        .examples("pcctl backup files gitea", "pcctl backup files 4f2a91c7 web:/data/conf")
        .with(BackupCommands::withBackup)
        .optionalArgument("PATH", "A directory in the backup")
        .runs(BackupCommands::files);
  }

  private static ExitCode files(Invocation cli) {
    FileListing files =
        cli.send(
            StorageApi.LIST_BACKUP_FILES
                .with(ApiParameters.BACKUP, backup(cli))
                .withOptional(ApiParameters.BACKUP_PATH, cli.findArgument(1)));
    var rows = TextTable.builder("PATH", "SIZE", "MODIFIED");
    files
        .entries()
        .forEach(entry ->
            rows.add(
                entry.path() + (entry.type() == FileListing.Type.DIRECTORY ? "/" : ""),
                entry.bytes().map(ByteSizes::format).orElse("-"),
                entry.modified().map(BackupTables::time).orElse("-")));
    cli.print(files, rows.build());
    if (files.truncated()) {
      cli.warn(
          "the directory has more than "
              + FileListing.MAX_ENTRIES
              + " entries; to list all, use restic");
    }
    return ExitCode.SUCCESS;
  }

  private static CliCommand downloadCommand() {
    return CliCommand.of("pcctl backup download BACKUP PATH")
        .description(
            "Writes a file or a dump to standard output. To find its path, run pcctl backup files.")
        .examples(
            "pcctl backup download gitea db.sql > db.sql",
            "pcctl backup download 4f2a91c7 web:/data/conf/app.ini")
        .with(BackupCommands::withBackup)
        .argument("PATH", "A file in the backup")
        .add(EndpointResolver.option())
        .runs(BackupCommands::download);
  }

  private static ExitCode download(Invocation cli) {
    cli.client()
        .download(
            StorageApi.DOWNLOAD_BACKUP_FILE
                .with(ApiParameters.BACKUP, backup(cli))
                .with(ApiParameters.BACKUP_PATH, cli.argument(1)),
            cli.out());
    if (cli.out().checkError()) {
      throw CliException.failed("cannot write the whole file to standard output");
    }
    return ExitCode.SUCCESS;
  }

  private static CliCommand restoreCommand() {
    return CliCommand.api("pcctl backup restore BACKUP [PATH] [--as NAME] [OPTIONS]")
        .description(
            """
            Restores a stack with its compose file, settings, secrets, images and data. If the
            stack exists, asks first, stops it, and backs up its files as they are. With a path,
            restores one file or directory. If that exists, the restored one is put beside it. With
            --as, restores a copy that has no domains or ports, and no access to networks or data
            outside itself.
            """)
        .examples(
            "pcctl backup restore gitea",
            "pcctl backup restore 4f2a91c7 --as gitea-old",
            "pcctl backup restore gitea web:/data/conf/app.ini")
        .with(BackupCommands::withBackup)
        .optionalArgument("PATH", "A file or a directory in the backup")
        .option("NAME", "Restore an isolated copy under this name", AS)
        .add(CliOptions.noBackup(), CliOptions.yes(), CliOptions.dryRun())
        .runs(BackupCommands::restore);
  }

  private static ExitCode restore(Invocation cli) {
    var options =
        new BackupMessages.Restore(
            cli.option(AS).map(name -> CliOptions.parse(name, StackName::new)),
            cli.findArgument(1));
    return new RestoreFlow(cli).restore(backup(cli), options);
  }

  private static CliCommand passwordCommand() {
    return CliCommand.api("pcctl backup passwd [OPTIONS]")
        .description(
            "Generates a new password, removes the old one, and prints a new recovery sheet. The",
            "recovery key stays the same.")
        .examples("pcctl backup passwd")
        .add(CliOptions.yes(), CliOptions.dryRun())
        .runs(BackupCommands::changePassword);
  }

  private static ExitCode changePassword(Invocation cli) {
    String repository =
        cli.send(StorageApi.CHANGE_BACKUP_PASSWORD.call().dryRun()).repository().value();
    if (cli.isDryRun()) {
      return cli.printMessage(
          "repository", repository, "Would change the password of " + repository);
    }
    if (!cli.confirm(
        "Change the password of " + repository + "? The old recovery sheet stops working.")) {
      return ExitCode.FAILURE;
    }
    printSheet(cli.send(StorageApi.CHANGE_BACKUP_PASSWORD), cli);
    return ExitCode.SUCCESS;
  }

  private static CliCommand sheetCommand() {
    return CliCommand.api("pcctl backup sheet [--output FORMAT]")
        .description(
            """
            Prints everything that a restore needs after the cluster is lost, and records an event.
            """)
        .examples("pcctl backup sheet > recovery-sheet.txt")
        .runs(BackupCommands::sheet);
  }

  private static ExitCode sheet(Invocation cli) {
    printSheet(cli.send(StorageApi.READ_BACKUP_CREDENTIALS), cli);
    return ExitCode.SUCCESS;
  }

  private static void printSheet(BackupMessages.Credentials credentials, Invocation cli) {
    cli.print(credentials);
    if (cli.printsTables()) {
      StringBuilder login = new StringBuilder();
      credentials
          .environment()
          .forEach((name, value) ->
              login
                  .append(
                      RepositoryAccess.FILES.contains(name)
                          ? "Content of the file " + name + ":\n"
                          : name + "=")
                  .append(value)
                  .append('\n'));
      String option =
          credentials.environment().containsKey(RepositoryAccess.SSH_KEY)
              ? " --ssh-key FILE"
              : login.isEmpty() ? "" : " --env-file FILE";
      cli.out()
          .print(
              SHEET.formatted(
                  cli.client().cluster(),
                  credentials.repository(),
                  credentials.password().orElseThrow(),
                  credentials.recoveryKey().orElse("none yet; run pcctl backup init again"),
                  login,
                  option));
      cli.out().flush();
    }
  }

  /** {@code pcctl backup run} and {@code pcctl backup test}. */
  private record BackupRunCommand(boolean tests) {

    CliCommand command() {
      String command = tests ? "pcctl backup test" : "pcctl backup run";
      return CliCommand.api(command + " [STACK...] [--no-wait] [--output FORMAT]")
          .description(
              tests
                  ? List.of(
                      "Restores the last backup into scratch space, verifies the files, and loads each dump into",
                      "a temporary container. Of large data it restores a sample. The stacks are not affected.")
                  : List.of(
                      "Backs up one stack after the other. The exit code is 1 if any backup fails."))
          .examples(command, command + " gitea")
          .optionalArguments("STACK", "Stack names (default: all, and the cluster itself)")
          .add(CliOptions.dryRun(), CliOptions.noWait())
          .runs(this::run);
    }

    private ExitCode run(Invocation cli) {
      List<StackName> stacks =
          Stream.of(cli.arguments(0)).map(name -> CliOptions.parse(name, StackName::new)).toList();
      var endpoint = tests ? StorageApi.START_RESTORE_TESTS : StorageApi.START_BACKUPS;
      if (cli.isDryRun()) {
        OperationList planned =
            cli.send(endpoint.call(new BackupMessages.Selection(stacks)).dryRun());
        TextTable table =
            new TextTable(
                planned.operations().stream()
                    .map(it -> List.of("Would " + it.description()))
                    .toList());
        return cli.print(planned, table);
      }
      return new OperationWatcher(cli)
          .watchAll(
              cli.send(endpoint.call(new BackupMessages.Selection(stacks))).operations(), false);
    }
  }
}
