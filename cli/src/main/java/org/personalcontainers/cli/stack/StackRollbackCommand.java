package org.personalcontainers.cli.stack;

import java.util.List;
import org.personalcontainers.cli.change.SpecChangeFlow;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl stack rollback} and {@code pcctl app rollback}. */
public record StackRollbackCommand(StackKind kind) implements CliCommand {
  @Override
  public CommandSpec spec() {
    return SpecChangeFlow.helpPage(
            kind.synopsis("rollback", "[--to REVISION] [OPTIONS]"),
            List.of(
                "Also restores that revision's configs and secrets. Without --to, undoes the last"
                    + " change and skips restarts and revisions that failed.",
                "To list revisions, run pcctl " + kind.group() + " history."),
            kind.examples("rollback", "", "--to 3 --dry-run"))
        .addPositional(kind.argument())
        .addOption(
            CliOptions.value(
                "REVISION", "Revision to restore (default: the previous one)", "--to"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    return StackChangeFlow.runNamed(
        args,
        console,
        StackChangeFlow.Goal.RUNNING,
        withRevision(ApiEndpoints.ROLLBACK_STACK.call(), args, "--to"));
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
