package org.personalcontainers.cli.node;

import java.util.List;
import java.util.stream.Stream;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.NodeSafety;
import org.personalcontainers.core.spec.BlockVolumeName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl node safe}. */
final class NodeSafeCommand implements ApiGetCommand<NodeSafety> {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
            "pcctl node safe NODE [--output FORMAT]",
            List.of(
                "It is safe if the managers, the swarm and every volume keep their quorum without the",
                "node, no files are pending heal, and no operation is running on it. The exit code is",
                "0 if it is safe, and 1 if it is not. Services that can run only on this node are",
                "listed, but do not change the exit code."),
            List.of("pcctl node safe pi2", "pcctl node safe pi2 && ssh pi2 sudo reboot"))
        .addPositional(CliOptions.positional(0, "1", "NODE", "Node name"));
  }

  @Override
  public ApiCall<NoBody, NodeSafety> request(ParseResult args) {
    return NodeChangeRunner.call(ApiEndpoints.CHECK_NODE_SAFETY, args);
  }

  @Override
  public List<TextTable> tables(NodeSafety response) {
    String verdict =
        response.safe()
            ? "It is safe to power off " + response.node() + "."
            : "It is not safe to power off " + response.node() + ":";
    List<String> pinned =
        response.pinnedServices().stream()
            .map(service -> service.stack() + "_" + service.service())
            .toList();
    return List.of(
        list(verdict, response.reasons()),
        response.movingVolumes().isEmpty()
            ? new TextTable(List.of())
            : list(
                "These volumes move to another node, and their services restart there. To move them cleanly, first run: pcctl node drain "
                    + response.node(),
                response.movingVolumes().stream().map(BlockVolumeName::value).toList()),
        pinned.isEmpty()
            ? new TextTable(List.of())
            : list(
                "These services can run only on " + response.node() + ", and stop while it is off:",
                pinned));
  }

  private static TextTable list(String heading, List<String> items) {
    return new TextTable(
        Stream.concat(Stream.of(heading), items.stream().map("- "::concat)).map(List::of).toList());
  }

  @Override
  public ExitCode exitCode(NodeSafety response) {
    return response.safe() ? ExitCode.SUCCESS : ExitCode.FAILURE;
  }
}
