package org.personalcontainers.cli.user;

import java.util.List;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.Enrollment;
import org.personalcontainers.core.api.UserList;
import org.personalcontainers.core.api.UserRole;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl user add}. */
final class UserAddCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
            "pcctl user add NAME --role ROLE [OPTIONS]",
            List.of(
                "A viewer can read the state of the cluster. A deployer can also manage their own stacks and"
                    + " secrets. An admin can do everything.",
                "",
                "The enrollment code for pcctl context add can be used once and expires after one"
                    + " hour. Share it over a secure channel."),
            List.of(
                "pcctl user add anna --role admin",
                "pcctl user add ci --role deployer",
                "pcctl user add prometheus --metrics"))
        .addOption(UserOptions.roleOption("Role: viewer, deployer or admin"))
        .addOption(UserOptions.metricsOption())
        .addOption(CliOptions.dryRun())
        .addPositional(CliOptions.positional(0, "1", "NAME", "User name"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    Enrollment.Purpose purpose = UserOptions.purpose(args);
    UserRole role =
        purpose == Enrollment.Purpose.METRICS
            ? UserOptions.role(args).orElse(UserRole.VIEWER)
            : UserOptions.requiredRole(args);
    return UserEnrollCommand.requestCode(
        ApiEndpoints.ADD_USER
            .with(ApiParameters.USER, UserOptions.name(args))
            .withBody(new UserList.AddRequest(role, purpose)),
        args,
        console);
  }
}
