package org.personalcontainers.cli.stack;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.JobList;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.StackName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl stack jobs} and {@code pcctl stack run}. */
final class StackJobCommands {
  private StackJobCommands() {}

  private static StackName stack(ParseResult args) {
    return StackChangeFlow.parseName(args.matchedPositionalValue(0, ""));
  }

  private static String time(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  private static TextTable runs(Map<ServiceName, List<JobList.Run>> jobs) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("JOB", "RUN", "STATE", "NODE", "ENDED", "MESSAGE"));
    jobs.forEach(
        (job, runs) ->
            runs.forEach(
                run ->
                    rows.add(
                        List.of(
                            job.value(),
                            time(run.time()),
                            StateLabels.ofConstant(run.state().name()),
                            run.node().map(NodeName::value).orElse("-"),
                            run.endedAt().map(StackJobCommands::time).orElse("-"),
                            run.message()))));
    return new TextTable(rows.size() == 1 ? List.of() : rows);
  }

  static final class Ls implements ApiGetCommand<JobList> {
    @Override
    public CommandSpec spec() {
      return ApiGetCommand.helpPage(
              "pcctl stack jobs STACK [--output FORMAT]",
              List.of(
                  "Lists the services that have x-schedule, and their last ten runs. For their output, run pcctl stack logs."),
              List.of("pcctl stack jobs blog", "pcctl stack jobs blog --output json"))
          .addPositional(StackKind.STACK.argument());
    }

    @Override
    public ApiCall<NoBody, JobList> request(ParseResult args) {
      return ApiEndpoints.LIST_JOBS.with(ApiParameters.STACK, stack(args));
    }

    @Override
    public List<TextTable> tables(JobList list) {
      List<List<String>> rows = new ArrayList<>();
      Map<ServiceName, List<JobList.Run>> runs = new TreeMap<>();
      rows.add(List.of("JOB", "SCHEDULE", "TIME ZONE", "NEXT RUN"));
      for (JobList.Job job : list.jobs()) {
        rows.add(
            List.of(
                job.service().value(),
                job.schedule().cron().value(),
                job.schedule().timeZone().value(),
                job.nextAt().map(StackJobCommands::time).orElse("-")));
        runs.put(job.service(), job.runs());
      }
      return List.of(new TextTable(rows), runs(runs));
    }
  }

  static final class Start implements CliCommand {
    @Override
    public CommandSpec spec() {
      return ApiGetCommand.helpPage(
              "pcctl stack run STACK SERVICE [OPTIONS]",
              List.of(
                  "Waits until the run has ended, and exits with code 1 if it has failed. The run continues if you press Ctrl-C."),
              List.of("pcctl stack run blog cleanup", "pcctl stack run blog cleanup --no-wait"))
          .addOption(CliOptions.noWait())
          .addOption(CliOptions.dryRun())
          .addPositional(StackKind.STACK.argument())
          .addPositional(CliOptions.positional(1, "1", "SERVICE", "A service that has x-schedule"));
    }

    @Override
    public ExitCode run(ParseResult args, CliConsole console) {
      OutputFormat format = OutputFormat.of(args);
      ServiceName service = StackRestartCommand.parseService(args.matchedPositionalValue(1, ""));
      boolean dryRun = CliOptions.isSet(args, CliOptions.DRY_RUN);
      var call =
          ApiEndpoints.RUN_JOB
              .call(new JobList.RunRequest(service))
              .with(ApiParameters.STACK, stack(args));
      try (ApiClient client = new EndpointResolver(console).manager(args)) {
        JobList.Run run = client.send(dryRun ? call.dryRun() : call);
        Instant time = run.time();
        console.hint(
            "For the job's output, run: pcctl stack logs %s %s".formatted(stack(args), service));
        while (run.isActive() && !dryRun && !CliOptions.isSet(args, CliOptions.NO_WAIT)) {
          Optional.of(run.message()).filter(text -> !text.isEmpty()).ifPresent(console::warnOnce);
          LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
          run =
              client.send(new Ls().request(args)).jobs().stream()
                  .filter(job -> job.service().equals(service))
                  .flatMap(job -> job.runs().stream())
                  .filter(it -> it.time().equals(time))
                  .findFirst()
                  .orElseThrow(() -> CliException.failed("job " + service + " was removed"));
        }
        new ResponseOutput<>(
                JsonCodec.of(JobList.Run.class), run, List.of(runs(Map.of(service, List.of(run)))))
            .print(console.out(), format);
        return run.state() == JobList.State.FAILED ? ExitCode.FAILURE : ExitCode.SUCCESS;
      }
    }
  }
}
