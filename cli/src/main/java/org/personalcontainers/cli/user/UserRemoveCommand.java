package org.personalcontainers.cli.user;

import java.util.List;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.UserName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl user rm}. */
final class UserRemoveCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
            "pcctl user rm NAME [OPTIONS]",
            List.of(
                "Within seconds, all managers reject the user's certificates, tokens and password."
                    + " Stacks that the user has deployed keep running."),
            List.of("pcctl user rm anna", "pcctl user rm anna --dry-run"))
        .addOption(CliOptions.yes())
        .addOption(CliOptions.dryRun())
        .addPositional(CliOptions.positional(0, "1", "NAME", "User name"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    UserName name = UserOptions.name(args);
    return UserOptions.remove(
        "User",
        name.value(),
        ApiEndpoints.REMOVE_USER.with(ApiParameters.USER, name),
        args,
        console);
  }
}
