package org.personalcontainers.cli.secret;

import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl secret rotate}. */
final class SecretRotateCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return SecretChangeFlow.helpPage(
        "pcctl secret rotate NAME [--from-file FILE | --random] [OPTIONS]",
        List.of(
            "Works like pcctl secret set. It asks for confirmation, so scripts must pass --yes.",
            "Use --dry-run to list the services that would be updated.",
            "If another system checks the secret, such as a database password, change the value"
                + " there too.",
            "Swarm keeps the previous value for rollback until those services are updated again."),
        List.of(
            "pcctl secret rotate token",
            "pcctl secret rotate token --random --dry-run",
            "pcctl secret rotate tls.key --from-file tls.key"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    return SecretChangeFlow.rotate(args, console);
  }
}
