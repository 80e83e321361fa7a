package org.personalcontainers.cli.backup;

import java.util.List;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.BackupMessages;
import org.personalcontainers.core.backup.RepositoryAccess;
import org.personalcontainers.core.json.JsonCodec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl backup sheet}. */
final class RecoverySheetCommand implements CliCommand {
  @SuppressWarnings("InlineFormatString") // The text is easier to read on its own.
  private static final String SHEET =
      """
      RECOVERY SHEET for cluster %s
      Print it, or save it in a password manager. Without it, nobody can read the backups.

      Repository: %s
      Password:   %s
      %s
      To restore everything, create a new cluster, and run on one of its nodes:
        pcctl cluster restore %2$s%s
      To read the backups without a cluster, run:
        restic --repo %2$s snapshots

      """;

  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
        "pcctl backup sheet [--output FORMAT]",
        List.of(
            "Prints everything that a restore needs after the cluster is lost, and records an event."),
        List.of("pcctl backup sheet > recovery-sheet.txt"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      print(client, client.send(ApiEndpoints.READ_BACKUP_CREDENTIALS), args, console);
      return ExitCode.SUCCESS;
    }
  }

  static void print(
      ApiClient client,
      BackupMessages.Credentials credentials,
      ParseResult args,
      CliConsole console) {
    new ResponseOutput<>(JsonCodec.of(BackupMessages.Credentials.class), credentials, List.of())
        .print(console.out(), OutputFormat.of(args));
    if (OutputFormat.of(args) == OutputFormat.TABLE) {
      StringBuilder login = new StringBuilder();
      credentials
          .environment()
          .forEach(
              (name, value) ->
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
      console
          .out()
          .print(
              SHEET.formatted(
                  client.cluster(),
                  credentials.repository(),
                  credentials.password().orElseThrow(),
                  login,
                  option));
      console.out().flush();
    }
  }
}
