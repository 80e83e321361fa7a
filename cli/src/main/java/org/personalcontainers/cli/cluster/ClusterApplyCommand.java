package org.personalcontainers.cli.cluster;

import java.util.List;
import org.personalcontainers.cli.change.SpecChangeFlow;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApplySpecResult;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl cluster apply}. */
final class ClusterApplyCommand implements CliCommand {
  private static final String FILE = "--file";
  private static final String REVISION = "--revision";

  @Override
  public CommandSpec spec() {
    return SpecChangeFlow.helpPage(
            "pcctl cluster apply --file FILE [--revision N] [OPTIONS]",
            List.of(
                "Shows the diff and the plan, then asks for confirmation. An unchanged file has no"
                    + " effect.",
                "Removing a resource from the file does not delete it from the cluster.",
                "A copy of an older revision is rejected because it would undo newer changes; to"
                    + " apply it anyway, set --revision to the latest number in pcctl cluster"
                    + " history."),
            List.of(
                "pcctl cluster apply --file cluster.yml",
                "pcctl cluster apply --file cluster.yml --dry-run",
                "pcctl cluster apply --file - --yes < cluster.yml"))
        .addOption(
            CliOptions.value(
                "FILE", "The cluster.yml to apply, or - for standard input", "-f", FILE))
        .addOption(
            CliOptions.value(
                "N", "Fail unless N is the current revision of cluster.yml", REVISION));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    if (!args.hasMatchedOption(FILE)) {
      throw CliException.invalidInput(
          "pcctl cluster apply: --file is required\n"
              + "To edit the current cluster.yml instead, run: pcctl cluster edit");
    }
    ClusterSpecFile file = ClusterSpecFile.load(args.matchedOptionValue(FILE, "-"), console.in());
    String yaml = file.validatedText();
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      return new SpecChangeFlow(client, args, console)
          .execute(changeRequest(client, args, yaml, "apply " + file.name()));
    }
  }

  private static ApiCall<?, ApplySpecResult> changeRequest(
      ApiClient client, ParseResult args, String yaml, String reason) {
    if (!args.hasMatchedOption(REVISION)) {
      long latest = client.send(ApiEndpoints.GET_CLUSTER).revision();
      return SpecUpdateRequests.withoutBaseRevision(yaml, latest, reason);
    }
    long baseRevision =
        SpecUpdateRequests.parseNumber(REVISION, args.matchedOptionValue(REVISION, ""));
    return SpecUpdateRequests.basedOn(yaml, baseRevision, reason);
  }
}
