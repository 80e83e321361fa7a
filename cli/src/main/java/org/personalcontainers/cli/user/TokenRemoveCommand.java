package org.personalcontainers.cli.user;

import java.util.List;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl token rm}. */
final class TokenRemoveCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
            "pcctl token rm ID [OPTIONS]",
            List.of(
                "Within seconds, all managers reject the token and the tokens that were created"
                    + " with it. Only an admin can remove the tokens of other users."),
            List.of("pcctl token rm 4f7a09c1d2e8"))
        .addOption(CliOptions.yes())
        .addOption(CliOptions.dryRun())
        .addPositional(CliOptions.positional(0, "1", "ID", "Token ID from pcctl token ls"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    String id = args.matchedPositionalValue(0, "");
    if (!id.matches("[0-9a-f]{12}")) {
      throw CliException.invalidInput(
          "invalid token ID: expected 12 hexadecimal digits\nTo list tokens, run: pcctl token ls");
    }
    return UserOptions.remove(
        "Token", id, ApiEndpoints.REMOVE_TOKEN.with(ApiParameters.TOKEN, id), args, console);
  }
}
