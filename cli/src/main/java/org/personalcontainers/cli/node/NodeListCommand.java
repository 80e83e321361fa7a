package org.personalcontainers.cli.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.personalcontainers.cli.change.StatusTables;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.output.HumanDurations;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.NodeList;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl node ls}. */
final class NodeListCommand implements ApiGetCommand<NodeList> {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
        "pcctl node ls [--output FORMAT]",
        List.of(),
        List.of("pcctl node ls", "pcctl node ls --output json"));
  }

  @Override
  public ApiCall<NoBody, NodeList> request(ParseResult args) {
    return ApiEndpoints.LIST_NODES.call();
  }

  @Override
  public List<TextTable> tables(NodeList response) {
    return List.of(
        StatusTables.nodesWithEngine(response.nodes()), pendingNodes(response.pending()));
  }

  private static TextTable pendingNodes(List<NodeList.PendingNode> pending) {
    List<List<String>> rows = new ArrayList<>();
    if (!pending.isEmpty()) {
      rows.add(List.of("PENDING", "ADDRESS", "KEY", "AGE", "REASON"));
    }
    for (NodeList.PendingNode pendingNode : pending) {
      rows.add(
          List.of(
              pendingNode.name().value(),
              pendingNode.address().value(),
              pendingNode.fingerprint(),
              HumanDurations.format(Duration.ofSeconds(pendingNode.waitingSeconds())),
              pendingNode.reason()));
    }
    return new TextTable(rows);
  }
}
