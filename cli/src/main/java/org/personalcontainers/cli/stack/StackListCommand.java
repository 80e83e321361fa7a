package org.personalcontainers.cli.stack;

import java.util.List;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.StackList;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl stack ls}. */
final class StackListCommand implements ApiGetCommand<StackList> {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
        "pcctl stack ls [--output FORMAT]",
        List.of(),
        List.of("pcctl stack ls", "pcctl stack ls --output json"));
  }

  @Override
  public ApiCall<NoBody, StackList> request(ParseResult args) {
    return ApiEndpoints.LIST_STACKS.call();
  }

  @Override
  public List<TextTable> tables(StackList response) {
    return List.of(StackTables.stacks(response));
  }
}
