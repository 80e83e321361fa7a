package org.personalcontainers.cli.cluster;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.change.SpecChangeFlow;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.SetVipRequest;
import org.personalcontainers.core.spec.InvalidValueException;
import org.personalcontainers.core.spec.IpAddress;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl cluster vip}. */
final class ClusterVipCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return SpecChangeFlow.helpPage(
            "pcctl cluster vip ADDRESS [OPTIONS]",
            List.of(
                "The floating address is always on one node whose ingress responds. Forward ports 80 and 443",
                "of your router to it. Choose a free address of the LAN, outside the router's DHCP range.",
                "pcctl cluster status shows the node that has it."),
            List.of("pcctl cluster vip 192.168.1.10", "pcctl cluster vip none"))
        .addPositional(
            CliOptions.positional(0, "1", "ADDRESS", "IPv4 address, or none to remove it"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    SetVipRequest request = new SetVipRequest(parse(args.matchedPositionalValue(0, "")));
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      return new SpecChangeFlow(client, args, console).execute(ApiEndpoints.SET_VIP.call(request));
    }
  }

  private static Optional<IpAddress> parse(String text) {
    try {
      return text.equals("none") ? Optional.empty() : Optional.of(new IpAddress(text));
    } catch (InvalidValueException e) {
      throw CliException.invalidInput(
          e.problem() + "\nUse an address such as 192.168.1.10, or none");
    }
  }
}
