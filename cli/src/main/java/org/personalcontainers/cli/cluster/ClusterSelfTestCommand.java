package org.personalcontainers.cli.cluster;

import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.operation.OperationWatcher;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.cluster.ClusterApi;
import org.personalcontainers.core.api.cluster.MaintenanceStatus;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.doctor.DiagnosticReport;

/** {@code pcctl cluster selftest}. */
final class ClusterSelfTestCommand {
  private static final String LAST = "--last";

  private ClusterSelfTestCommand() {}

  static CliCommand command() {
    return CliCommand.of("pcctl cluster selftest [--last] [OPTIONS]")
        .description(
            """
            Measures each node's sync latency and network, and moves a temporary block volume with
            synced files across all nodes. The apps keep running. The report contains no secrets, so
            you can add it to a bug report. Exits with code 1 if a check fails.
            """)
        .examples("pcctl cluster selftest", "pcctl cluster selftest --last --output json")
        .flag("Only show the report of the last self-test", LAST)
        .add(CliOptions.dryRun(), OutputFormat.option(), EndpointResolver.option())
        .runs(ClusterSelfTestCommand::run);
  }

  private static ExitCode run(Invocation cli) {
    ExitCode code = ExitCode.SUCCESS;
    if (!cli.isSet(LAST)) {
      MaintenanceStatus.Started started = cli.sendOrPreview(ClusterApi.START_SELF_TEST.call());
      started.warnings().forEach(cli::warn);
      OperationList.Item operation = started.operations().getFirst();
      if (cli.isDryRun()) {
        return cli.print(started, TextTable.ofRow("Would " + operation.description() + "."));
      }
      code = OperationWatcher.exitCode(new OperationWatcher(cli).follow(operation.id()));
    }
    DiagnosticReport report = cli.send(ClusterApi.GET_SELF_TEST);
    if (report.results().isEmpty()) {
      throw CliException.failed("the cluster has no recent self-test")
          .withHint("To start one, run: pcctl cluster selftest");
    }
    Checklist checklist = new Checklist(report.results());
    if (cli.printsTables()) {
      cli.out().print(checklist.text());
    } else {
      cli.print(report);
    }
    return checklist.hasFailure() ? ExitCode.FAILURE : code;
  }
}
