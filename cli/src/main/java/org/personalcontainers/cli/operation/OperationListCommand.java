package org.personalcontainers.cli.operation;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.OperationList;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl operation ls}. */
final class OperationListCommand implements ApiGetCommand<OperationList> {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
        "pcctl operation ls [--output FORMAT]",
        List.of(
            "An operation is long-running work, such as moving a brick. It runs on the cluster, and",
            "continues after a power cut or a leader change. The last 30 finished ones are kept."),
        List.of("pcctl operation ls", "pcctl operation ls --output json"));
  }

  @Override
  public ApiCall<NoBody, OperationList> request(ParseResult args) {
    return ApiEndpoints.LIST_OPERATIONS.call();
  }

  @Override
  public List<TextTable> tables(OperationList response) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("ID", "DESCRIPTION", "STATUS", "STARTED", "DURATION", "REQUESTED BY"));
    for (OperationList.Item item : response.operations()) {
      rows.add(
          List.of(
              item.id().value(),
              item.description(),
              OperationText.status(item),
              item.startedAt()
                  .map(start -> OperationText.between(start, Instant.now()) + " ago")
                  .orElse("-"),
              OperationText.duration(item),
              item.requestedBy()));
    }
    return List.of(new TextTable(rows));
  }
}
