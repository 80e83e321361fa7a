package org.personalcontainers.cli.cluster;

import java.util.List;
import org.personalcontainers.cli.change.ConfirmationPrompt;
import org.personalcontainers.cli.change.ReconcileProgressWatcher;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.HelpPage;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.RecoveryResult;
import org.personalcontainers.core.json.JsonCodec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl cluster recover}. */
final class ClusterRecoverCommand implements CliCommand {
  @Override
  public String name() {
    return "recover";
  }

  @Override
  public String summary() {
    return "Resume after a manager was restored from an old disk image";
  }

  @Override
  public CommandSpec spec() {
    return HelpPage.of(
            this,
            "pcctl cluster recover [--yes] [--dry-run] [OPTIONS]",
            List.of(
                "If a manager starts with outdated cluster data and no other manager has a newer"
                    + " copy,",
                "the manager makes no changes to the cluster until you run this command.",
                "The cluster then returns to the older cluster.yml; changes made after the disk"
                    + " image was taken are lost."),
            List.of("pcctl cluster recover --dry-run", "pcctl cluster recover"))
        .addOption(CliOptions.yes())
        .addOption(CliOptions.dryRun())
        .addOption(OutputFormat.option())
        .addOption(EndpointResolver.option());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);

    JsonCodec<RecoveryResult> codec = JsonCodec.of(RecoveryResult.class);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      RecoveryResult preview = client.send(ApiEndpoints.RECOVER.call().dryRun());
      console.warn(
          "the nodes have seen revision %d, but the manager has revision %d; the changes in between will be lost"
              .formatted(preview.highestSeenRevision(), preview.revision()));
      if (CliOptions.isSet(args, CliOptions.DRY_RUN)) {
        new ResponseOutput<>(codec, preview, List.of()).print(console.out(), format);
        return ExitCode.SUCCESS;
      }
      String question =
          "Resume cluster " + client.cluster() + " from revision " + preview.revision() + "?";
      if (ConfirmationPrompt.confirm(question, args, console) == ConfirmationPrompt.Choice.NO) {
        return ExitCode.FAILURE;
      }
      try (ReconcileProgressWatcher watch = new ReconcileProgressWatcher(client, console, format)) {
        RecoveryResult result = client.send(ApiEndpoints.RECOVER);
        new ResponseOutput<>(codec, result, List.of()).print(console.out(), format);
        return watch.awaitConvergence(preview.revision());
      }
    }
  }
}
