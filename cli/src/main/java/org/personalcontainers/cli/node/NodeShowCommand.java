package org.personalcontainers.cli.node;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.personalcontainers.cli.change.PlanTables;
import org.personalcontainers.cli.change.StatusTables;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.NodeDetails;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl node show}. */
final class NodeShowCommand implements ApiGetCommand<NodeDetails> {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
            "pcctl node show NODE [--output FORMAT]",
            List.of(),
            List.of("pcctl node show pi2", "pcctl node show pi2 --output json"))
        .addPositional(NodeChangeRunner.nodeArgument());
  }

  @Override
  public ApiCall<NoBody, NodeDetails> request(ParseResult args) {
    return NodeChangeRunner.call(ApiEndpoints.GET_NODE, args);
  }

  @Override
  public List<TextTable> tables(NodeDetails response) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        List.of(
            "labels",
            response.node().labels().entrySet().stream()
                .map(label -> label.getKey() + "=" + label.getValue())
                .collect(Collectors.joining(" "))));
    response.facts().map(NodeFactRows::of).ifPresent(rows::addAll);
    return List.of(
        StatusTables.nodesWithEngine(List.of(response.node())),
        new TextTable(rows),
        PlanTables.waiting(response.waiting()));
  }
}
