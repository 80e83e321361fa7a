package org.personalcontainers.cli.user;

import java.util.List;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.MessageOutput;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.UserList;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.api.UserRole;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl user update}. */
final class UserUpdateCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
            "pcctl user update NAME --role ROLE [OPTIONS]",
            List.of("The new role applies immediately, and also limits the user's tokens."),
            List.of("pcctl user update anna --role deployer"))
        .addOption(UserOptions.roleOption("New role: viewer, deployer or admin"))
        .addOption(CliOptions.dryRun())
        .addPositional(CliOptions.positional(0, "1", "NAME", "User name"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    UserName name = UserOptions.name(args);
    UserRole role = UserOptions.requiredRole(args);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      UserOptions.send(
          client,
          ApiEndpoints.SET_USER_ROLE
              .with(ApiParameters.USER, name)
              .withBody(new UserList.RoleChange(role)),
          args);
    }
    String verb = UserOptions.isDryRun(args) ? " would have" : " now has";
    MessageOutput.of(
            "user", name.value(), "User " + name + verb + " the " + role.label() + " role.")
        .print(console.out(), format);
    return ExitCode.SUCCESS;
  }
}
