package org.personalcontainers.cli.backup;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.operation.RestoreFlow;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.BackupMessages;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl cluster restore}. */
public final class ClusterRestoreCommand implements CliCommand {
  private static final String CLUSTER = "--cluster";
  private static final String BEFORE = "--before";
  private static final String KEEP = "--keep-config";

  @Override
  public CommandSpec spec() {
    return RepositoryOptions.add(
            ApiGetCommand.helpPage(
                "pcctl cluster restore REPOSITORY [OPTIONS]",
                List.of(
                    "Bootstrap a new cluster first; its nodes can differ from the old ones in names, addresses",
                    "and number. This restores the settings, users, secrets, certificates, shared files and",
                    "stacks. Each stack starts after its data. Run it again to continue after a failure.",
                    "Backups, image updates and the heartbeat stay paused until pcctl cluster resume."),
                List.of(
                    "pcctl cluster restore s3:s3.example.org/bucket",
                    "pcctl cluster restore /mnt/nas/backups --before 2026-05-01 --dry-run")))
        .addOption(
            CliOptions.value("ID", "The old cluster, if the repository has several", CLUSTER))
        .addOption(CliOptions.value("DATE", "Use only backups from before this day", BEFORE))
        .addOption(CliOptions.flag("Take no settings from the old cluster.yml", KEEP))
        .addOption(CliOptions.yes())
        .addOption(CliOptions.dryRun())
        .addOption(CliOptions.noWait());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    Optional<Instant> before = CliOptions.find(args, BEFORE).map(ClusterRestoreCommand::startOfDay);
    var options =
        new BackupMessages.RestoreCluster(
            RepositoryOptions.read(args, console, true),
            CliOptions.find(args, CLUSTER),
            before,
            CliOptions.isSet(args, KEEP));
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      ExitCode code =
          new RestoreFlow(client, args, console).run(ApiEndpoints.RESTORE_CLUSTER.call(options));
      if (code == ExitCode.SUCCESS && !CliOptions.isSet(args, CliOptions.DRY_RUN)) {
        console.hint(
            "Check the stacks with pcctl stack ls. When the original cluster is gone, run: pcctl cluster resume");
      }
      return code;
    }
  }

  private static Instant startOfDay(String text) {
    try {
      return LocalDate.parse(text).atStartOfDay(ZoneId.systemDefault()).toInstant();
    } catch (DateTimeException e) {
      throw CliException.invalidInput(
          "invalid value for " + BEFORE + ": expected a date such as 2026-05-01");
    }
  }
}
