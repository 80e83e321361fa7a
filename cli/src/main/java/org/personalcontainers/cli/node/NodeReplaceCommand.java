package org.personalcontainers.cli.node;

import java.util.List;
import org.personalcontainers.cli.change.SpecChangeFlow;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.ApiEndpoints;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl node replace}. */
final class NodeReplaceCommand implements CliCommand {
  @Override
  public String name() {
    return "replace";
  }

  @Override
  public String summary() {
    return "Replace a failed node with a new machine";
  }

  @Override
  public CommandSpec spec() {
    return SpecChangeFlow.helpPage(
            this,
            "pcctl node replace NODE [OPTIONS]",
            List.of(
                "Use this for a new system disk or a new machine with the name and address of an"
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
            List.of("pcctl node ls", "pcctl node replace pi2"))
        .addPositional(NodeChangeRunner.nodeArgument());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    return new AdmissionFlow(
            ApiEndpoints.REPLACE_NODE,
            "Replace the node in cluster %s with this machine and revoke the old machine's key?",
            "replaced",
            AdmissionFlow.FollowUp.REQUEST_APPROVALS)
        .run(args, console);
  }
}
