package org.personalcontainers.cli.node;

import java.util.List;
import org.personalcontainers.cli.change.SpecChangeFlow;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.ApiEndpoints;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl node admit}. */
final class NodeAdmitCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return SpecChangeFlow.helpPage(
            "pcctl node admit NODE [OPTIONS]",
            List.of(
                "The node must have a pending join request. To verify the node's key fingerprint,"
                    + " run on that node:",
                "sudo journalctl -u personal-containers-agent"),
            List.of("pcctl node ls", "pcctl node admit pi4"))
        .addPositional(NodeChangeRunner.nodeArgument());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    return new AdmissionFlow(
            ApiEndpoints.ADMIT_NODE,
            "Admit this node to cluster %s?",
            "admitted",
            AdmissionFlow.FollowUp.WATCH)
        .run(args, console);
  }
}
