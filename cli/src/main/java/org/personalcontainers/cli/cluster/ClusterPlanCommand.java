package org.personalcontainers.cli.cluster;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.change.PlanTables;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.PlanResponse;
import org.personalcontainers.core.json.JsonCodec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl cluster plan}. */
final class ClusterPlanCommand implements CliCommand {
  private static final String FILE = "--file";

  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
            "pcctl cluster plan [--file FILE] [--output FORMAT]",
            List.of(
                "Lists the steps that the cluster would run, without changing anything.",
                "Steps with the same pass number run in parallel. Without --file, plans for the"
                    + " current cluster.yml."),
            List.of(
                "pcctl cluster plan",
                "pcctl cluster plan --file cluster.yml",
                "pcctl cluster plan --output json | jq '.steps, .waiting'"))
        .addOption(
            CliOptions.value(
                "FILE", "Plan for this cluster.yml, or - for standard input", "-f", FILE));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    Optional<String> yaml =
        Optional.<String>ofNullable(args.matchedOptionValue(FILE, null))
            .map(name -> ClusterSpecFile.load(name, console.in()).validatedText());
    JsonCodec<PlanResponse> codec = JsonCodec.of(PlanResponse.class);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      PlanResponse plan = client.send(ApiEndpoints.PLAN_SPEC.call(new PlanResponse.Request(yaml)));
      new ResponseOutput<>(codec, plan, PlanTables.tables(plan)).print(console.out(), format);
      return ExitCode.SUCCESS;
    }
  }
}
