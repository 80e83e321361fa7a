package org.personalcontainers.cli.backup;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Optional;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.operation.RestoreFlow;
import org.personalcontainers.core.api.storage.BackupMessages;
import org.personalcontainers.core.api.storage.StorageApi;

/** {@code pcctl cluster restore} and {@code pcctl cluster resume}. */
public final class ClusterRestoreCommands {
  private static final String CLUSTER = "--cluster";
  private static final String BEFORE = "--before";
  private static final String KEEP = "--keep-config";

  private ClusterRestoreCommands() {}

  public static CliCommand restoreCommand() {
    return CliCommand.api("pcctl cluster restore REPOSITORY [OPTIONS]")
        .description(
            """
            Bootstrap a new cluster first; its nodes can differ from the old ones in names,
            addresses and number. This restores the settings, users, secrets, certificates, shared
            files and stacks. Each stack starts after its data. Run it again to continue after a
            failure. Backups, image updates and the heartbeat stay paused until pcctl cluster
            resume.
            """)
        .examples(
            "pcctl cluster restore s3:s3.example.org/bucket",
            "pcctl cluster restore /mnt/nas/backups --before 2026-05-01 --dry-run")
        .with(RepositoryOptions::add)
        .option("ID", "The old cluster, if the repository has several", CLUSTER)
        .option("DATE", "Use only backups from before this day", BEFORE)
        .flag("Take no settings from the old cluster.yml", KEEP)
        .add(CliOptions.yes(), CliOptions.dryRun(), CliOptions.noWait())
        .runs(ClusterRestoreCommands::restore);
  }

  private static ExitCode restore(Invocation cli) {
    Optional<Instant> before = cli.option(BEFORE).map(ClusterRestoreCommands::startOfDay);
    var options =
        new BackupMessages.RestoreCluster(
            RepositoryOptions.read(cli, true), cli.option(CLUSTER), before, cli.isSet(KEEP));
    ExitCode code = new RestoreFlow(cli).run(StorageApi.RESTORE_CLUSTER.call(options));
    if (code == ExitCode.SUCCESS && !cli.isDryRun()) {
      cli.hint(
          "Check the stacks with pcctl stack ls. When the original cluster is gone, run: pcctl cluster resume");
    }
    return code;
  }

  private static Instant startOfDay(String text) {
    try {
      return LocalDate.parse(text).atStartOfDay(ZoneId.systemDefault()).toInstant();
    } catch (DateTimeException e) {
      throw CliException.invalidInput(
          "invalid value for " + BEFORE + ": expected a date such as 2026-05-01");
    }
  }

  public static CliCommand resumeCommand() {
    return CliCommand.api("pcctl cluster resume [--yes]")
        .description(
            """
            Resumes backups, image updates and the heartbeat after pcctl cluster restore. This
            cluster then continues the history of its original, and deletes old backups from it.
            """)
        .examples("pcctl cluster resume")
        .add(CliOptions.yes(), CliOptions.dryRun())
        .runs(ClusterRestoreCommands::resume);
  }

  private static ExitCode resume(Invocation cli) {
    if (cli.isDryRun()) {
      return cli.printMessage(
          "cluster",
          cli.client().cluster().value(),
          "Would resume cluster " + cli.client().cluster());
    }
    if (!cli.confirm("Is the original of cluster " + cli.client().cluster() + " gone for good?")) {
      return ExitCode.FAILURE;
    }
    cli.send(StorageApi.RESUME_CLUSTER);
    return cli.printMessage(
        "cluster",
        cli.client().cluster().value(),
        "Cluster " + cli.client().cluster() + " is resumed");
  }
}
