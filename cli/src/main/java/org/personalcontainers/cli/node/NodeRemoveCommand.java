package org.personalcontainers.cli.node;

import java.util.List;
import org.personalcontainers.cli.change.SpecChangeFlow;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.ApiEndpoints;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl node rm}. */
final class NodeRemoveCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return SpecChangeFlow.helpPage(
            "pcctl node rm NODE [OPTIONS]",
            List.of(
                "Fails if the node holds a needed replica of a volume or is needed for quorum.",
                "To move its replicas to another node first, use \"pcctl node replace NODE --with NODE\".",
                "Its tasks are stopped and its key is revoked, even if the machine is offline or"
                    + " was stolen.",
                "The node name can be reused by another machine, or by the same machine after a"
                    + " reinstall with the same join.yml.",
                "In a cluster without shared storage, data that exists only on this node is listed"
                    + " before you confirm."),
            List.of("pcctl node rm pi3", "pcctl node rm pi3 --dry-run"))
        .addPositional(NodeChangeRunner.nodeArgument());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    return NodeChangeRunner.execute(
        NodeChangeRunner.call(ApiEndpoints.REMOVE_NODE, args), args, console);
  }
}
