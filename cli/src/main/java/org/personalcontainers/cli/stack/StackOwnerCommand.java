package org.personalcontainers.cli.stack;

import java.util.ArrayList;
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
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.cli.user.UserOptions;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.StackOwners;
import org.personalcontainers.core.json.JsonCodec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl stack owner}. */
final class StackOwnerCommand implements CliCommand {
  private static final String NONE = "--none";

  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
            "pcctl stack owner [STACK USER | STACK --none] [OPTIONS]",
            List.of(
                "A deployer owns the stacks that they create, and can use no others. An admin can change the owner. The new owner gets the stack's data, passwords and secrets."),
            List.of("pcctl stack owner", "pcctl stack owner shop ci"))
        .addPositional(CliOptions.positional(0, "0..1", "STACK", "Stack name"))
        .addPositional(CliOptions.positional(1, "0..1", "USER", "The new owner"))
        .addOption(CliOptions.flag("Give the stack to the admins", NONE))
        .addOption(CliOptions.dryRun());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    Optional<String> user = Optional.ofNullable(args.matchedPositionalValue(1, null));
    ApiCall<?, StackOwners> call = ApiEndpoints.LIST_STACK_OWNERS.call();
    if (args.hasMatchedPositional(0) || args.hasMatchedOption(NONE)) {
      if (user.isPresent() == args.hasMatchedOption(NONE)) {
        throw CliException.invalidInput("specify either a user or " + NONE);
      }
      call =
          ApiEndpoints.SET_STACK_OWNER
              .call(new StackOwners.Change(user.map(UserOptions::parseName)))
              .with(
                  ApiParameters.STACK,
                  StackChangeFlow.parseName(args.matchedPositionalValue(0, "")))
              .with(ApiParameters.DRY_RUN, args.hasMatchedOption(CliOptions.DRY_RUN));
    }
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      StackOwners owners = client.send(call);
      List<List<String>> rows = new ArrayList<>(List.of(List.of("STACK", "OWNER")));
      owners.owners().forEach((stack, owner) -> rows.add(List.of(stack.value(), owner.value())));
      new ResponseOutput<>(JsonCodec.of(StackOwners.class), owners, List.of(new TextTable(rows)))
          .print(console.out(), format);
      return ExitCode.SUCCESS;
    }
  }
}
