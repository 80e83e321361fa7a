package org.personalcontainers.cli.cluster;

import java.time.Duration;
import java.util.List;
import org.personalcontainers.cli.change.ReconcileProgressWatcher;
import org.personalcontainers.cli.change.StatusTables;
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
import org.personalcontainers.core.api.ClusterStatus;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.health.HealthState;
import org.personalcontainers.core.json.JsonCodec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl cluster status}. */
final class ClusterStatusCommand implements ApiGetCommand<ClusterStatus> {
  private static final String WATCH = "--watch";

  /** An operator needs an answer quickly, even if it is that the manager does not respond. */
  private static final Duration TIME_LIMIT = Duration.ofSeconds(9);

  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
            "pcctl cluster status [--watch] [--output FORMAT]",
            List.of(
                "The health is HEALTHY, DEGRADED or CRITICAL. Each problem is listed as a finding, with",
                "a code and a remedy. The exit code is 1 unless the cluster is healthy. Findings with",
                "the severity info are advice, and affect neither the health nor the exit code.",
                "",
                "With --watch, waits until the cluster has converged (exit code 0) or needs an"
                    + " operator.",
                "If you need to act, the command lists the remaining work and exits with code 4 or"
                    + " 5."),
            List.of("pcctl cluster status", "pcctl cluster status --watch"))
        .addOption(CliOptions.flag("Watch until the cluster has converged", "-w", WATCH));
  }

  @Override
  public ApiCall<NoBody, ClusterStatus> request(ParseResult args) {
    return ApiEndpoints.GET_STATUS.call();
  }

  @Override
  public ClusterStatus send(ApiClient client, ApiCall<NoBody, ClusterStatus> request) {
    return client.sendWithin(TIME_LIMIT, request);
  }

  @Override
  public List<TextTable> tables(ClusterStatus response) {
    return StatusTables.tables(response);
  }

  @Override
  public ExitCode exitCode(ClusterStatus response) {
    return response.health().health() == HealthState.HEALTHY ? ExitCode.SUCCESS : ExitCode.FAILURE;
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    if (!CliOptions.isSet(args, WATCH)) {
      return ApiGetCommand.super.run(args, console);
    }
    OutputFormat format = OutputFormat.of(args);
    try (ApiClient client = new EndpointResolver(console).manager(args);
        ReconcileProgressWatcher watch = new ReconcileProgressWatcher(client, console, format)) {
      ExitCode code = watch.awaitConvergence(0);
      if (format != OutputFormat.TABLE) {
        ClusterStatus last = client.send(request(args));
        new ResponseOutput<>(JsonCodec.of(ClusterStatus.class), last, tables(last))
            .print(console.out(), format);
      }
      return code;
    }
  }
}
