package org.personalcontainers.cli.node;

import java.util.List;
import org.personalcontainers.cli.change.SpecChangeFlow;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.ApiEndpoints;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl node activate}. */
final class NodeActivateCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return SpecChangeFlow.helpPage(
            "pcctl node activate NODE [OPTIONS]",
            List.of("Reverses pcctl node drain."),
            List.of("pcctl node activate pi3", "pcctl node activate pi3 --dry-run"))
        .addPositional(NodeChangeRunner.nodeArgument());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    return NodeChangeRunner.execute(
        NodeChangeRunner.call(ApiEndpoints.ACTIVATE_NODE, args), args, console);
  }
}
