package org.personalcontainers.cli.network;

import java.util.StringJoiner;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.declaration.CommandGroup;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.cluster.ClusterApi;
import org.personalcontainers.core.api.cluster.NetworkList;
import org.personalcontainers.core.value.Subnet;

/** The {@code pcctl network} command group. */
public final class NetworkCommands {

  private NetworkCommands() {}

  public static CommandGroup group() {
    return new CommandGroup().add("ls", "List networks", NetworkCommands::listCommand);
  }

  private static CliCommand listCommand() {
    return CliCommand.api("pcctl network ls [--output FORMAT]")
        .examples("pcctl network ls", "pcctl network ls --output json")
        .runs(NetworkCommands::list);
  }

  private static ExitCode list(Invocation cli) {
    NetworkList response = cli.send(ClusterApi.LIST_NETWORKS);
    var rows = TextTable.builder("NAME", "DRIVER", "SUBNET", "STATUS");
    for (NetworkList.Network network : response.networks()) {
      String subnet = network.subnet().map(Subnet::toString).orElse("-");
      rows.add(
          network.name().value(),
          StateLabels.inWords(network.driver().name()),
          subnet,
          status(network));
    }
    return cli.print(response, rows.build());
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
