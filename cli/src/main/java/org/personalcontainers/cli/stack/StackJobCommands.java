package org.personalcontainers.cli.stack;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.workload.JobList;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.value.NodeName;

/** {@code pcctl stack jobs} and {@code pcctl stack run}. */
final class StackJobCommands {

  private StackJobCommands() {}

  private static TextTable runs(Map<ServiceName, List<JobList.Run>> jobs) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("JOB", "RUN", "STATE", "NODE", "ENDED", "MESSAGE"));
    jobs.forEach((job, runs) ->
        runs.forEach(run ->
            rows.add(
                List.of(
                    job.value(),
                    StateLabels.time(run.time()),
                    StateLabels.ofConstant(run.state().name()),
                    run.node().map(NodeName::value).orElse("-"),
                    run.endedAt().map(StateLabels::time).orElse("-"),
                    run.message()))));
    return new TextTable(rows.size() == 1 ? List.of() : rows);
  }

  static CliCommand jobsCommand() {
    return CliCommand.api("pcctl stack jobs STACK [--output FORMAT]")
        .description(
            """
            Lists the services that have x-schedule, and their last ten runs. For their output, run
            pcctl stack logs.
            """)
        .examples("pcctl stack jobs blog", "pcctl stack jobs blog --output json")
        .add(StackKind.STACK.argument())
        .runs(StackJobCommands::jobs);
  }

  private static ExitCode jobs(Invocation cli) {
    JobList list =
        cli.send(WorkloadApi.LIST_JOBS.with(ApiParameters.STACK, StackChangeFlow.stackName(cli)));
    var rows = TextTable.builder();
    Map<ServiceName, List<JobList.Run>> runs = new TreeMap<>();
    rows.add("JOB", "SCHEDULE", "TIME ZONE", "NEXT RUN");
    for (JobList.Job job : list.jobs()) {
      rows.add(
          job.service().value(),
          job.schedule().cron().value(),
          job.schedule().timeZone().value(),
          job.nextAt().map(StateLabels::time).orElse("-"));
      runs.put(job.service(), job.runs());
    }
    return cli.print(list, rows.build(), runs(runs));
  }

  static CliCommand runCommand() {
    return CliCommand.api("pcctl stack run STACK SERVICE [OPTIONS]")
        .description(
            """
            Waits until the run has ended, and exits with code 1 if it has failed. The run
            continues if you press Ctrl-C.
            """)
        .examples("pcctl stack run blog cleanup", "pcctl stack run blog cleanup --no-wait")
        .add(CliOptions.noWait(), CliOptions.dryRun(), StackKind.STACK.argument())
        .argument("SERVICE", "A service that has x-schedule")
        .runs(StackJobCommands::run);
  }

  private static ExitCode run(Invocation cli) {
    ServiceName service = LifecycleCommands.parseService(cli.argument(1));
    boolean dryRun = cli.isDryRun();
    var call =
        WorkloadApi.RUN_JOB
            .call(new JobList.RunRequest(service))
            .with(ApiParameters.STACK, StackChangeFlow.stackName(cli));
    JobList.Run run = cli.sendOrPreview(call);
    Instant time = run.time();
    cli.hint(
        "For the job's output, run: pcctl stack logs %s %s"
            .formatted(StackChangeFlow.stackName(cli), service));
    while (run.isActive() && !dryRun && !cli.isSet(CliOptions.NO_WAIT)) {
      Optional.of(run.message()).filter(text -> !text.isEmpty()).ifPresent(cli.console()::warnOnce);
      LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
      run =
          cli
              .send(WorkloadApi.LIST_JOBS.with(ApiParameters.STACK, StackChangeFlow.stackName(cli)))
              .jobs()
              .stream()
              .filter(job -> job.service().equals(service))
              .flatMap(job -> job.runs().stream())
              .filter(it -> it.time().equals(time))
              .findFirst()
              .orElseThrow(() -> CliException.failed("job " + service + " was removed"));
    }
    cli.print(run, runs(Map.of(service, List.of(run))));
    return run.state() == JobList.State.FAILED ? ExitCode.FAILURE : ExitCode.SUCCESS;
  }
}
