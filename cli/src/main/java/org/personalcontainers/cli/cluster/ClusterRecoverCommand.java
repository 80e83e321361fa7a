package org.personalcontainers.cli.cluster;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.personalcontainers.cli.change.ConfirmationPrompt;
import org.personalcontainers.cli.change.ReconcileProgressWatcher;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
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
  private static final String ALLOW_UNCHECKED = "--allow-unchecked-volumes";
  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(90);
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

  @Override
  public CommandSpec spec() {
    return HelpPage.of(
            "pcctl cluster recover [--yes] [--dry-run] [OPTIONS]",
            List.of(
                "Diagnoses the cluster, shows what would be lost, and asks for confirmation. Run it on a manager node.",
                "",
                "If most managers are gone for good, it removes all nodes that do not respond.",
                "The swarm and the volumes continue on the remaining nodes.",
                "If the Raft logs are lost or damaged, it rebuilds the cluster state from the last export.",
                "If the only manager was restored from an old disk image, it resumes from the older state."),
            List.of("pcctl cluster recover --dry-run", "pcctl cluster recover"))
        .addOption(
            CliOptions.flag("Recover even if a remaining brick cannot be checked", ALLOW_UNCHECKED))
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
      boolean needsCheck = !dryRun && !CliOptions.isSet(args, ALLOW_UNCHECKED);
      if (needsCheck && isUnchecked(diagnosis)) {
        console.err().println("Waiting for the remaining bricks to be checked...");
        console.err().flush();
        diagnosis =
            awaitCheck(
                () -> client.send(ApiEndpoints.DIAGNOSE_RECOVERY), CHECK_TIMEOUT, CHECK_INTERVAL);
      }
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
      if (needsCheck && isUnchecked(diagnosis)) {
        throw CliException.failed(
            "a remaining brick cannot be checked; nothing was changed\ncheck glusterd and the brick's disk, and run the command again; to recover without the check, add "
                + ALLOW_UNCHECKED);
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

  private static boolean isUnchecked(RecoveryDiagnosis diagnosis) {
    return diagnosis.confirmation().blockingVolume().isPresent();
  }

  /** Returns the last diagnosis. glusterd is slow for up to a minute after its peers fail. */
  static RecoveryDiagnosis awaitCheck(
      Supplier<RecoveryDiagnosis> diagnose, Duration timeout, Duration interval) {
    long start = System.nanoTime();
    RecoveryDiagnosis diagnosis;
    do {
      try {
        Thread.sleep(interval);
      } catch (InterruptedException e) {
        throw CliException.failed("interrupted; nothing was changed");
      }
      diagnosis = diagnose.get();
    } while (isUnchecked(diagnosis) && System.nanoTime() - start < timeout.toNanos());
    return diagnosis;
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
        client.send(
            ApiEndpoints.REBUILD_STORE.call(
                CliOptions.isSet(args, ALLOW_UNCHECKED)
                    ? diagnosis.confirmation().withUncheckedVolumesAllowed()
                    : diagnosis.confirmation()));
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
