package org.personalcontainers.cli.stack;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.change.SpecChangeFlow;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.operation.RestoreFlow;
import org.personalcontainers.cli.output.BackupTables;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.BackupList;
import org.personalcontainers.core.api.BackupMessages;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.spec.StackName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl stack rollback} and {@code pcctl app rollback}. */
public record StackRollbackCommand(StackKind kind) implements CliCommand {
  private static final String WITH_DATA = "--with-data";

  @Override
  public CommandSpec spec() {
    return SpecChangeFlow.helpPage(
            kind.synopsis("rollback", "[--to REVISION] [OPTIONS]"),
            List.of(
                "Also restores that revision's configs and secrets. Without --to, undoes the last"
                    + " change and skips restarts and revisions that failed.",
                "To list revisions, run pcctl " + kind.group() + " history."),
            kind.examples("rollback", "", "--to 3 --dry-run"))
        .addOption(CliOptions.noBackup())
        .addPositional(kind.argument())
        .addOption(
            CliOptions.flag("Also restore the data, from the backup before the update", WITH_DATA))
        .addOption(
            CliOptions.value(
                "REVISION", "Revision to restore (default: the previous one)", "--to"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    if (CliOptions.isSet(args, WITH_DATA)) {
      return restore(StackChangeFlow.parseName(args.matchedPositionalValue(0, "")), args, console);
    }
    return StackChangeFlow.runNamed(
        args,
        console,
        StackChangeFlow.Goal.RUNNING,
        withRevision(ApiEndpoints.ROLLBACK_STACK.call(), args, "--to"));
  }

  private static ExitCode restore(StackName name, ParseResult args, CliConsole console) {
    Optional<String> revision = CliOptions.find(args, "--to");
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      BackupList.Item backup =
          client.send(ApiEndpoints.LIST_BACKUPS).backups().stream()
              .filter(
                  it ->
                      it.stack().equals(Optional.of(name))
                          && it.reason() == BackupAction.Reason.UPDATE)
              .filter(
                  it -> revision.isEmpty() || it.revision().map(String::valueOf).equals(revision))
              .findFirst()
              .orElseThrow(
                  () ->
                      CliException.failed(
                          "stack %s has no backup from before an update%s\nTo choose another backup, run: pcctl backup history %1$s"
                              .formatted(name, revision.map(" of revision "::concat).orElse(""))));
      int saved = backup.revision().orElseThrow();
      if (revision.isEmpty()
          && client
                  .send(ApiEndpoints.GET_STACK_HISTORY.with(ApiParameters.STACK, name))
                  .revisions()
                  .stream()
                  .filter(it -> it.number() > saved)
                  .count()
              > 1) {
        throw CliException.failed(
            "the last backup before an update is from %s, and stack %s has changed several times since\nTo undo all those changes, add: --to %d\nTo choose another backup, run: pcctl backup history %2$s"
                .formatted(BackupTables.time(backup.time()), name, saved));
      }
      return new RestoreFlow(client, args, console)
          .restore(backup.id(), new BackupMessages.Restore(Optional.empty(), Optional.empty()));
    }
  }

  /** Adds the revision number in the option, if it is given. */
  static <T> ApiCall<NoBody, T> withRevision(
      ApiCall<NoBody, T> call, ParseResult args, String option) {
    if (!CliOptions.isSet(args, option)) {
      return call;
    }
    String text = args.matchedOptionValue(option, "");
    if (!text.matches("[0-9]{1,9}")) {
      throw CliException.invalidInput(
          "invalid value for %s: \"%s\": expected a revision number\nTo list revisions, run: pcctl stack history %s"
              .formatted(option, text, args.matchedPositionalValue(0, "")));
    }
    return call.with(ApiParameters.STACK_REVISION, Long.valueOf(text));
  }
}
