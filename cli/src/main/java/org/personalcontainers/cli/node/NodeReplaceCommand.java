package org.personalcontainers.cli.node;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.change.SpecChangeFlow;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.operation.OperationWatcher;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NodeReplacementResult;
import org.personalcontainers.core.json.JsonCodec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl node replace}. */
final class NodeReplaceCommand implements CliCommand {
  private static final String WITH = "--with";

  @Override
  public CommandSpec spec() {
    return SpecChangeFlow.helpPage(
            "pcctl node replace NODE [--with NODE] [OPTIONS]",
            List.of(
                "With --with, moves the node's bricks and labels to another member, and then removes the node from the cluster.",
                "If the node is running, each brick is copied and verified before the old one is removed. If it is offline, you approve the replacement of each brick; --yes approves it.",
                "",
                "Without --with, use this for a new system disk or a new machine with the name and address of an"
                    + " existing node.",
                "The new machine must have a pending join request, and the old one must be"
                    + " offline.",
                "Verify the key fingerprint with \"sudo journalctl -u personal-containers-agent\""
                    + " on the new machine.",
                "",
                "The key of the old machine is revoked.",
                "Each of the old machine's bricks (its copy of a volume's data) is replaced with an"
                    + " empty brick after you approve that step.",
                "With --yes, these steps are listed but not approved, and the exit code is 4."),
            List.of("pcctl node ls", "pcctl node replace pi2", "pcctl node replace pi2 --with pi4"))
        .addOption(CliOptions.value("NODE", "The member that takes over", WITH))
        .addPositional(NodeChangeRunner.nodeArgument());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    if (args.hasMatchedOption(WITH)) {
      return replaceWith(args, console);
    }
    return new AdmissionFlow(
            ApiEndpoints.REPLACE_NODE,
            "Replace the node in cluster %s with this machine and revoke the old machine's key?",
            "replaced",
            AdmissionFlow.FollowUp.REQUEST_APPROVALS)
        .run(args, console);
  }

  private static ExitCode replaceWith(ParseResult args, CliConsole console) {
    var request =
        NodeChangeRunner.call(ApiEndpoints.REPLACE_NODE_WITH, args)
            .with(
                ApiParameters.SUCCESSOR, NodeChangeRunner.name(args.matchedOptionValue(WITH, "")));
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      Optional<ExitCode> stop =
          new SpecChangeFlow(client, args, console).confirm(client.send(request.dryRun()).change());
      if (stop.isPresent()) {
        return stop.get();
      }
      NodeReplacementResult result = client.send(request);
      if (!CliOptions.isSet(args, CliOptions.NO_WAIT)) {
        return new OperationWatcher(client, args, console).watch(result.operation());
      }
      TextTable started =
          new TextTable(List.of(List.of("Operation " + result.operation() + " started.")));
      new ResponseOutput<>(JsonCodec.of(NodeReplacementResult.class), result, List.of(started))
          .print(console.out(), OutputFormat.of(args));
      return ExitCode.SUCCESS;
    }
  }
}
