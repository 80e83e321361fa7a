package org.personalcontainers.cli.secret;

import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl secret set}. */
final class SecretSetCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return SecretChangeFlow.helpPage(
        "pcctl secret set NAME [--from-file FILE | --random] [OPTIONS]",
        List.of(
            "Prompts for the value or reads it from standard input. The value is never displayed.",
            "A stack with \"secrets: {NAME: {external: true}}\" can read it from"
                + " /run/secrets/NAME.",
            "",
            "Services that already use the secret are updated according to their update_config.",
            "Overwriting a secret asks for confirmation, so scripts must pass --yes.",
            "To overwrite a secret with --random, use pcctl secret rotate."),
        List.of(
            "pcctl secret set token",
            "pcctl secret set db.password --random",
            "pcctl secret set tls.key --from-file tls.key",
            "printf %s \"$TOKEN\" | pcctl secret set token"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    return SecretChangeFlow.set(args, console);
  }
}
