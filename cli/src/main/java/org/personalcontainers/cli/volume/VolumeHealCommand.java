package org.personalcontainers.cli.volume;

import java.util.List;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.HelpPage;
import org.personalcontainers.cli.operation.OperationWatcher;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.OperationList;
import org.personalcontainers.core.json.JsonCodec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl volume heal}. */
final class VolumeHealCommand implements CliCommand {
  private static final String FULL = "--full";

  @Override
  public CommandSpec spec() {
    return HelpPage.of(
            "pcctl volume heal NAME [--full] [OPTIONS]",
            List.of(
                "The cluster heals files automatically. This command starts a heal now and waits",
                "until no file is pending. All bricks must be online. The volume stays usable.",
                "",
                "With --full, it also checks every file and restores copies that are missing without",
                "Gluster's knowledge. That can take hours on a large volume."),
            List.of("pcctl volume heal docker", "pcctl volume heal docker --full"))
        .addOption(CliOptions.flag("Check all files, not only those known to be outdated", FULL))
        .addOption(CliOptions.yes())
        .addOption(CliOptions.dryRun())
        .addOption(OutputFormat.option())
        .addOption(EndpointResolver.option())
        .addPositional(CliOptions.positional(0, "1", "NAME", "Volume name"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    ApiCall<NoBody, OperationList.Item> call =
        ApiEndpoints.HEAL_VOLUME
            .with(ApiParameters.VOLUME, VolumeCommands.volumeName(args))
            .with(ApiParameters.FULL_HEAL, CliOptions.isSet(args, FULL));
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      if (!CliOptions.isSet(args, CliOptions.DRY_RUN)) {
        return new OperationWatcher(client, args, console).watch(client.send(call).id());
      }
      OperationList.Item preview = client.send(call.dryRun());
      TextTable text = new TextTable(List.of(List.of("Would " + preview.description() + ".")));
      new ResponseOutput<>(JsonCodec.of(OperationList.Item.class), preview, List.of(text))
          .print(console.out(), format);
      return ExitCode.SUCCESS;
    }
  }
}
