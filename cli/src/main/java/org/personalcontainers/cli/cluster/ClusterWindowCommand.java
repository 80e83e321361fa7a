package org.personalcontainers.cli.cluster;

import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.change.SpecChangeFlow;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.spec.MaintenanceSpec;
import org.personalcontainers.core.spec.TimeZoneName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl cluster window}. */
final class ClusterWindowCommand implements CliCommand {
  private static final String ZONE = "--time-zone";

  @Override
  public CommandSpec spec() {
    return SpecChangeFlow.helpPage(
            "pcctl cluster window TIME [--time-zone ZONE] [OPTIONS]",
            List.of(
                "In the three hours from this time, a healthy cluster starts OS updates, the reboots that",
                "they need, and automatic image updates. A single node's apps are down while it reboots."),
            List.of("pcctl cluster window \"Sun 04:00\"", "pcctl cluster window none"))
        .addPositional(
            CliOptions.positional(
                0, "1", "TIME", "Days and time, only a time for every day, or none"))
        .addOption(CliOptions.value("ZONE", "Time zone (default: that of this machine)", ZONE));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    Optional<MaintenanceSpec.Window> window =
        Optional.of(args.matchedPositionalValue(0, ""))
            .filter(text -> !text.equals("none"))
            .map(text -> CliOptions.parse(text, MaintenanceSpec.Window::new));
    TimeZoneName zone =
        CliOptions.parse(
            args.matchedOptionValue(ZONE, ZoneId.systemDefault().getId()), TimeZoneName::new);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      boolean prune = client.send(ApiEndpoints.GET_MAINTENANCE.call()).settings().prune();
      return new SpecChangeFlow(client, args, console)
          .execute(ApiEndpoints.SET_MAINTENANCE.call(new MaintenanceSpec(window, zone, prune)));
    }
  }
}
