package org.personalcontainers.cli.network;

import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.NetworkList;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.spec.Subnet;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl network ls}. */
final class NetworkListCommand implements ApiGetCommand<NetworkList> {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
        "pcctl network ls [--output FORMAT]",
        List.of(),
        List.of("pcctl network ls", "pcctl network ls --output json"));
  }

  @Override
  public ApiCall<NoBody, NetworkList> request(ParseResult args) {
    return ApiEndpoints.LIST_NETWORKS.call();
  }

  @Override
  public List<TextTable> tables(NetworkList response) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("NAME", "DRIVER", "SUBNET", "STATUS"));
    for (NetworkList.Network network : response.networks()) {
      String subnet = network.subnet().map(Subnet::toString).orElse("-");
      rows.add(
          List.of(
              network.name().value(),
              StateLabels.inWords(network.driver().name()),
              subnet,
              status(network)));
    }
    return List.of(new TextTable(rows));
  }

  private static String status(NetworkList.Network network) {
    StringJoiner ranges = new StringJoiner(", ", "; ", "").setEmptyValue("");
    network.ranges().forEach((node, range) -> ranges.add(node + " " + range));
    return switch (network.state()) {
          case PENDING -> "Pending";
          case CREATED -> "Created";
          case UNKNOWN -> "Unknown: no swarm manager is reachable";
        }
        + ranges;
  }
}
