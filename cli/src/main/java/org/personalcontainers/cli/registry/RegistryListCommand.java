package org.personalcontainers.cli.registry;

import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.RegistryList;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl registry ls}. */
final class RegistryListCommand implements ApiGetCommand<RegistryList> {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
        "pcctl registry ls [--output FORMAT]",
        List.of("Passwords are never displayed."),
        List.of("pcctl registry ls", "pcctl registry ls --output json"));
  }

  @Override
  public ApiCall<NoBody, RegistryList> request(ParseResult args) {
    return ApiEndpoints.LIST_REGISTRIES.call();
  }

  @Override
  public List<TextTable> tables(RegistryList response) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("REGISTRY", "USERNAME", "UPDATED", "UPDATED BY"));
    for (RegistryList.Registry registry : response.registries()) {
      rows.add(
          List.of(
              registry.host().value(),
              registry.username(),
              registry.at().truncatedTo(ChronoUnit.SECONDS).toString(),
              registry.by()));
    }
    return List.of(new TextTable(rows));
  }
}
