package org.personalcontainers.cli.node;

import java.util.List;
import org.personalcontainers.cli.change.SpecChangeFlow;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.ApiEndpoints;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl node drain}. */
final class NodeDrainCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return SpecChangeFlow.helpPage(
            "pcctl node drain NODE [OPTIONS]",
            List.of(
                "Moves the floating address, then services by rolling updates, and last the block volumes.",
                "Fails if no other node can run tasks. To reverse it, use pcctl node activate.",
                "Services that can only run on this node are stopped; they are listed before you"
                    + " confirm.",
                "Draining does not check whether the node is safe to power off; see pcctl cluster"
                    + " status."),
            List.of("pcctl node drain pi3", "pcctl node drain pi3 --dry-run"))
        .addPositional(NodeChangeRunner.nodeArgument());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    return NodeChangeRunner.execute(
        NodeChangeRunner.call(ApiEndpoints.DRAIN_NODE, args), args, console);
  }
}
