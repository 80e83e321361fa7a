package org.personalcontainers.cli.volume;

import java.util.List;
import java.util.stream.Stream;
import org.personalcontainers.cli.change.LongPoller;
import org.personalcontainers.cli.change.ProgressDisplay;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.VolumeStatusList;
import org.personalcontainers.core.json.JsonCodec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl volume status}. */
final class VolumeStatusCommand implements ApiGetCommand<VolumeStatusList> {
  private static final String WATCH = "--watch";

  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
            "pcctl volume status [NAME] [--watch] [--output FORMAT]",
            List.of(
                "The health is HEALTHY, DEGRADED (a copy is offline or outdated), READ-ONLY,",
                "SPLIT-BRAIN or UNAVAILABLE. A new volume is PENDING, and one that no node reports",
                "is UNKNOWN. The capacity is that of the fullest disk with a copy."),
            List.of("pcctl volume status", "pcctl volume status docker --watch"))
        .addOption(
            CliOptions.flag(
                "Watch until the volumes are healthy and no operation is running", "-w", WATCH))
        .addPositional(CliOptions.positional(0, "0..1", "NAME", "Volume name (default: all)"));
  }

  @Override
  public ApiCall<NoBody, VolumeStatusList> request(ParseResult args) {
    ApiCall<NoBody, VolumeStatusList> call =
        ApiEndpoints.GET_VOLUME_STATUS.with(
            ApiParameters.NAMED_VOLUMES,
            args.hasMatchedPositional(0) || !CliOptions.isSet(args, WATCH));
    return args.hasMatchedPositional(0)
        ? call.with(ApiParameters.VOLUME, VolumeCommands.volumeName(args))
        : call;
  }

  @Override
  public List<TextTable> tables(VolumeStatusList response) {
    return VolumeStatusTables.of(response);
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    if (!CliOptions.isSet(args, WATCH)) {
      return ApiGetCommand.super.run(args, console);
    }
    OutputFormat format = OutputFormat.of(args);
    ProgressDisplay display = new ProgressDisplay(console, format);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      LongPoller<VolumeStatusList> poller =
          new LongPoller<>(client, request(args), display, "To resume, run the command again.");
      VolumeStatusList status = poller.next(poller.request());
      boolean waited = false;
      while (!status.volumes().stream().allMatch(VolumeStatusCommand::isSettled)) {
        display.show(console.isTerminal() ? lines(status) : VolumeStatusTables.logLines(status));
        waited = true;
        poller.pause();
        poller.pause();
        status = poller.next(poller.request());
      }
      if (waited) {
        display.show(List.of());
      }
      new ResponseOutput<>(JsonCodec.large(VolumeStatusList.class), status, tables(status))
          .print(console.out(), format);
      return ExitCode.SUCCESS;
    }
  }

  private static boolean isSettled(VolumeStatusList.Item item) {
    return item.health() == VolumeStatusList.Health.HEALTHY && item.operation().isEmpty();
  }

  private List<String> lines(VolumeStatusList status) {
    return tables(status).stream()
        .filter(table -> !table.rows().isEmpty())
        .flatMap(table -> Stream.concat(table.lines().stream(), Stream.of("")))
        .toList();
  }
}
