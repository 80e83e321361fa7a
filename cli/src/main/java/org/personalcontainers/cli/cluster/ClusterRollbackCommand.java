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
import org.personalcontainers.core.api.RevisionList;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl cluster rollback}. */
final class ClusterRollbackCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return SpecChangeFlow.helpPage(
            "pcctl cluster rollback [REVISION] [OPTIONS]",
            List.of(
                "The rollback is saved as a new revision, so no history is lost.",
                "The default is the previous revision. Resources added since that revision are not"
                    + " deleted."),
            List.of("pcctl cluster rollback", "pcctl cluster rollback 3 --dry-run"))
        .addPositional(
            CliOptions.positional(0, "0..1", "REVISION", "Revision from pcctl cluster history"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      long current = client.send(ApiEndpoints.GET_CLUSTER).revision();
      return new SpecChangeFlow(client, args, console).execute(changeRequest(args, current));
    }
  }

  private static ApiCall<?, ApplySpecResult> changeRequest(ParseResult args, long current) {
    String argument = args.matchedPositionalValue(0, "");
    long revision =
        argument.isEmpty() ? current - 1 : SpecUpdateRequests.parseNumber("REVISION", argument);
    if (revision < 1) {
      throw CliException.invalidInput("no revision before revision " + current);
    }
    return ApiEndpoints.ROLLBACK_SPEC.call(new RevisionList.RollbackTarget(revision, current));
  }
}
