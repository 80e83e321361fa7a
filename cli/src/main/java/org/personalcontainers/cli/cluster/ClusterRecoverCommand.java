package org.personalcontainers.cli.cluster;

import java.time.Duration;
import java.util.function.Supplier;
import org.personalcontainers.cli.change.ReconcileProgressWatcher;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.operation.OperationWatcher;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.core.api.cluster.ClusterApi;
import org.personalcontainers.core.api.cluster.RecoveryDiagnosis;
import org.personalcontainers.core.api.cluster.RecoveryResult;
import org.personalcontainers.core.json.JsonCodec;

/** {@code pcctl cluster recover}. */
final class ClusterRecoverCommand {
  private static final String ALLOW_UNCHECKED = "--allow-unchecked-volumes";
  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(90);
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

  private ClusterRecoverCommand() {}

  static CliCommand command() {
    return CliCommand.of("pcctl cluster recover [--yes] [--dry-run] [OPTIONS]")
        .description(
            """
            Diagnoses the cluster, shows what would be lost, and asks for confirmation. Run it on a
            manager node.

            If most managers are gone for good, it removes all nodes that do not respond. The swarm
            and the volumes continue on the remaining nodes. If the Raft logs are lost or damaged,
            it rebuilds the cluster state from the last export. If the only manager was restored
            from an old disk image, it resumes from the older state.
            """)
        .examples("pcctl cluster recover --dry-run", "pcctl cluster recover")
        .flag("Recover even if a remaining brick cannot be checked", ALLOW_UNCHECKED)
        .add(CliOptions.yes(), CliOptions.dryRun())
        .add(OutputFormat.option(), EndpointResolver.option())
        .runs(ClusterRecoverCommand::run);
  }

  private static ExitCode run(Invocation cli) {
    boolean dryRun = cli.isDryRun();
    RecoveryDiagnosis diagnosis = cli.send(ClusterApi.DIAGNOSE_RECOVERY);
    boolean needsCheck = !dryRun && !cli.isSet(ALLOW_UNCHECKED);
    if (needsCheck && isUnchecked(diagnosis)) {
      cli.err().println("Waiting for the remaining bricks to be checked...");
      cli.err().flush();
      diagnosis =
          awaitCheck(() -> cli.send(ClusterApi.DIAGNOSE_RECOVERY), CHECK_TIMEOUT, CHECK_INTERVAL);
    }
    RecoveryText text = new RecoveryText(diagnosis);
    ResponseOutput<RecoveryDiagnosis> output =
        new ResponseOutput<>(JsonCodec.large(RecoveryDiagnosis.class), diagnosis, text.tables());
    if (dryRun || cli.printsTables()) {
      output.print(cli.out(), cli.format());
    } else {
      output.print(cli.err(), OutputFormat.TABLE);
    }
    cli.out().flush();
    text.warnings().forEach(cli::warn);
    if (dryRun) {
      return ExitCode.SUCCESS;
    }
    if (needsCheck && isUnchecked(diagnosis)) {
      throw CliException.failed(
          "a remaining brick cannot be checked; nothing was changed\ncheck glusterd and the brick's disk, and run the command again; to recover without the check, add "
              + ALLOW_UNCHECKED);
    }
    if (!cli.confirm(text.question())) {
      return ExitCode.FAILURE;
    }
    return diagnosis.situation() == RecoveryDiagnosis.Situation.OUTDATED_STATE
        ? resume(cli)
        : rebuild(diagnosis, cli);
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

  private static ExitCode resume(Invocation cli) {
    try (ReconcileProgressWatcher watch =
        new ReconcileProgressWatcher(cli.client(), cli.console(), cli.format())) {
      RecoveryResult result = cli.send(ClusterApi.RECOVER);
      cli.print(result);
      return watch.awaitConvergence(result.revision());
    }
  }

  private static ExitCode rebuild(RecoveryDiagnosis diagnosis, Invocation cli) {
    RecoveryDiagnosis.Rebuilt result =
        cli.send(
            ClusterApi.REBUILD_STORE.call(
                cli.isSet(ALLOW_UNCHECKED)
                    ? diagnosis.confirmation().withUncheckedVolumesAllowed()
                    : diagnosis.confirmation()));
    if (cli.printsTables()) {
      cli.out().println("Rebuilt the Raft store on " + diagnosis.manager() + ".");
      cli.out().flush();
    }
    if (result.operation().isPresent()) {
      return new OperationWatcher(cli).watch(result.operation().get());
    }
    cli.print(result);
    try (ReconcileProgressWatcher watch =
        new ReconcileProgressWatcher(cli.client(), cli.console(), cli.format())) {
      return watch.awaitConvergence(result.revision());
    }
  }
}
