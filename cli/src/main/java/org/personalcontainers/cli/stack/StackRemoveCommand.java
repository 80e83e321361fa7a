package org.personalcontainers.cli.stack;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.change.SpecChangeFlow;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.operation.DataDeletionFlow;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.spec.StackName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl stack rm}. */
final class StackRemoveCommand implements CliCommand {
  private static final String VOLUMES = "--volumes";

  @Override
  public CommandSpec spec() {
    return SpecChangeFlow.helpPage(
            "pcctl stack rm STACK [OPTIONS]",
            List.of(
                "The stack's volumes are kept, unless an admin adds --volumes. That also deletes a",
                "database whose bind mount became a block volume. Other bind-mounted directories,",
                "external volumes and volumes that other stacks use are kept."),
            List.of(
                "pcctl stack rm blog",
                "pcctl stack rm blog --yes",
                "pcctl stack rm blog --volumes --dry-run"))
        .addOption(CliOptions.flag("Also delete its named volumes permanently", VOLUMES))
        .addPositional(CliOptions.positional(0, "1", "STACK", "Stack name"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    return (CliOptions.isSet(args, VOLUMES)
            ? removeWithVolumes(args, console)
            : Optional.<ExitCode>empty())
        .orElseGet(
            () ->
                StackChangeFlow.runNamed(
                    args, console, StackChangeFlow.Goal.STOPPED, ApiEndpoints.REMOVE_STACK));
  }

  /** Returns empty if the stack has no volumes. Also works after the stack was removed. */
  private static Optional<ExitCode> removeWithVolumes(ParseResult args, CliConsole console) {
    StackName name = StackChangeFlow.parseName(args.matchedPositionalValue(0, ""));
    var call = ApiEndpoints.DELETE_STACK_VOLUMES.with(ApiParameters.STACK, name);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      DataDeletionFlow flow = new DataDeletionFlow(client, args, console);
      return client
          .find(call.dryRun())
          .map(
              preview ->
                  flow.confirm(preview, "Remove stack " + name + " and delete this data")
                      .orElseGet(
                          () -> {
                            client.find(ApiEndpoints.REMOVE_STACK.with(ApiParameters.STACK, name));
                            return flow.run(call, preview);
                          }));
    }
  }
}
