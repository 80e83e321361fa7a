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
import org.personalcontainers.cli.operation.OperationWatcher;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.RecoveryDiagnosis;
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
    return "Recover from lost managers, lost Raft logs or an old disk image";
  }

  @Override
  public CommandSpec spec() {
    return HelpPage.of(
            this,
            "pcctl cluster recover [--yes] [--dry-run] [OPTIONS]",
            List.of(
                "Diagnoses the cluster, shows what would be lost, and asks for confirmation. Run it on a manager node.",
                "",
                "If most managers are gone for good, it removes all nodes that do not respond.",
                "The swarm and the volumes continue on the remaining nodes.",
                "If the Raft logs are lost or damaged, it rebuilds the cluster state from the last export.",
                "If the only manager was restored from an old disk image, it resumes from the older state."),
            List.of("pcctl cluster recover --dry-run", "pcctl cluster recover"))
        .addOption(CliOptions.yes())
        .addOption(CliOptions.dryRun())
        .addOption(OutputFormat.option())
        .addOption(EndpointResolver.option());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    boolean dryRun = CliOptions.isSet(args, CliOptions.DRY_RUN);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      RecoveryDiagnosis diagnosis = client.send(ApiEndpoints.DIAGNOSE_RECOVERY);
      RecoveryText text = new RecoveryText(diagnosis);
      ResponseOutput<RecoveryDiagnosis> output =
          new ResponseOutput<>(JsonCodec.large(RecoveryDiagnosis.class), diagnosis, text.tables());
      if (dryRun || format == OutputFormat.TABLE) {
        output.print(console.out(), format);
      } else {
        output.print(console.err(), OutputFormat.TABLE);
      }
      console.out().flush();
      text.warnings().forEach(console::warn);
      if (dryRun) {
        return ExitCode.SUCCESS;
      }
      if (ConfirmationPrompt.confirm(text.question(), args, console)
          == ConfirmationPrompt.Choice.NO) {
        return ExitCode.FAILURE;
      }
      return diagnosis.situation() == RecoveryDiagnosis.Situation.OUTDATED_STATE
          ? resume(client, console, format)
          : rebuild(diagnosis, client, args, console);
    }
  }

  private static ExitCode resume(ApiClient client, CliConsole console, OutputFormat format) {
    try (ReconcileProgressWatcher watch = new ReconcileProgressWatcher(client, console, format)) {
      RecoveryResult result = client.send(ApiEndpoints.RECOVER);
      new ResponseOutput<>(JsonCodec.of(RecoveryResult.class), result, List.of())
          .print(console.out(), format);
      return watch.awaitConvergence(result.revision());
    }
  }

  private static ExitCode rebuild(
      RecoveryDiagnosis diagnosis, ApiClient client, ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    RecoveryDiagnosis.Rebuilt result =
        client.send(ApiEndpoints.REBUILD_STORE.call(diagnosis.confirmation()));
    if (format == OutputFormat.TABLE) {
      console.out().println("Rebuilt the Raft store on " + diagnosis.manager() + ".");
      console.out().flush();
    }
    if (result.operation().isPresent()) {
      return new OperationWatcher(client, args, console).watch(result.operation().get());
    }
    new ResponseOutput<>(JsonCodec.of(RecoveryDiagnosis.Rebuilt.class), result, List.of())
        .print(console.out(), format);
    try (ReconcileProgressWatcher watch = new ReconcileProgressWatcher(client, console, format)) {
      return watch.awaitConvergence(result.revision());
    }
  }
}
