package org.personalcontainers.cli.exec;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliEnvironment;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.access.AccessApi;
import org.personalcontainers.core.api.workload.ExecEvent;
import org.personalcontainers.core.api.workload.ExecRequest;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import picocli.CommandLine.Model.OptionSpec;

/**
 * {@code pcctl stack exec} and {@code pcctl app exec}.
 *
 * @param isApp whether the command takes no service name
 */
public record ExecCommand(boolean isApp) {

  public static ExecCommand forStacks() {
    return new ExecCommand(false);
  }

  public static ExecCommand forApps() {
    return new ExecCommand(true);
  }

  private String synopsis() {
    return "pcctl %s exec [OPTIONS] %s COMMAND [ARG...]"
        .formatted(isApp ? "app" : "stack", isApp ? "APP" : "STACK SERVICE");
  }

  private int commandIndex() {
    return isApp ? 1 : 2;
  }

  public CliCommand command() {
    CliCommand command =
        CliCommand.api(synopsis())
            .description(
                """
                Works like docker exec, and exits with the exit code of the command. Options must come
                before the name. By default, the command runs in the running replica with the lowest
                number. If pcctl ends first, the command receives SIGHUP. --output applies only to
                --dry-run.
                """)
            .examples(
                isApp
                    ? List.of(
                        "pcctl app exec -it podinfo sh",
                        "pcctl app exec -i db psql -U postgres < dump.sql",
                        "pcctl app exec db pg_dump -U postgres > dump.sql")
                    : List.of(
                        "pcctl stack exec -it blog web sh",
                        "pcctl stack exec --node pi2 -u root blog web ls -l /data",
                        "pcctl stack exec blog db pg_dump -U postgres > dump.sql"));
    command.spec().parser().stopAtPositional(true);
    if (isApp) {
      command.argument("APP", "App name");
    } else {
      command.argument("STACK", "Stack name").argument("SERVICE", "Service name");
    }
    return command
        .arguments("COMMAND", "Program and its arguments")
        .flag("Send standard input to the command", "-i", "--interactive")
        .flag("Allocate a pseudo-terminal", "-t", "--tty")
        .option("USER[:GROUP]", "Run as this user", "-u", "--user")
        .option("DIR", "Working directory in the container", "-w", "--workdir")
        .repeatable(
            "NAME[=VALUE]", "Set a variable; without a value, copy the local one", "-e", "--env")
        .add(
            OptionSpec.builder("--replica", "--index")
                .type(Integer.class)
                .paramLabel("N")
                .description("Use this replica")
                .build())
        .option("NODE", "Use a task on this node", "--node")
        .flag("Show the selected task without running anything", "--dry-run")
        .runs(this::run);
  }

  private ExitCode run(Invocation cli) {
    ApiCall<ExecRequest, ExecEvent> call;
    try {
      call =
          WorkloadApi.EXEC
              .call(request(cli))
              .with(ApiParameters.STACK, new StackName(name(cli, 0)));
    } catch (IllegalArgumentException e) {
      throw CliException.invalidInput(e.getMessage() + "\nUsage: " + synopsis());
    }
    // Selects a reachable manager. The stream and the input must go to the same one.
    var _ = cli.send(AccessApi.WHOAMI);
    if (!cli.isDryRun()) {
      return new ExecClient(cli.client(), cli.console(), call).run();
    }
    cli.client().stream(call.dryRun(), event -> printDryRun(event, cli));
    return ExitCode.SUCCESS;
  }

  private static boolean printDryRun(ExecEvent event, Invocation cli) {
    if (cli.printsTables() && event instanceof ExecEvent.Selected task) {
      cli.out().println("The command would run in task " + task.describe() + ".");
    } else {
      new ResponseOutput<>(JsonCodec.of(ExecEvent.class), event, List.of())
          .print(cli.out(), cli.format());
    }
    return false;
  }

  private ExecRequest request(Invocation cli) {
    boolean stdin = cli.isSet("-i");
    boolean tty = cli.isSet("-t");
    boolean isTerminal =
        tty && (cli.console().environment().isInputTerminal() || cli.console().isTerminal());
    if (stdin && tty && !isTerminal) {
      throw CliException.invalidInput(
          "the input device is not a TTY\nTo pipe input to the command, use -i without -t.");
    }
    return new ExecRequest(
        isApp ? Optional.empty() : Optional.of(new ServiceName(name(cli, 1))),
        Optional.ofNullable(cli.args().<Integer>matchedOptionValue("--replica", null)),
        option(cli, "--node").map(NodeName::new),
        new ExecRequest.Command(
            command(cli),
            stdin,
            tty,
            isTerminal ? LocalTerminal.size() : Optional.empty(),
            option(cli, "-u"),
            option(cli, "-w"),
            variables(cli, cli.console().environment())));
  }

  private static String name(Invocation cli, int index) {
    String name = cli.argument(index);
    rejectOption(name);
    return name;
  }

  /** Accepts "--" before the command, as kubectl does. */
  private List<String> command(Invocation cli) {
    List<String> all = List.of(cli.arguments(commandIndex()));
    if (all.getFirst().equals("--")) {
      return all.subList(1, all.size());
    }
    rejectOption(all.getFirst());
    return all;
  }

  private static void rejectOption(String argument) {
    if (argument.startsWith("-")) {
      throw new IllegalArgumentException(
          "unexpected \"" + argument + "\": options must come before the name");
    }
  }

  private static Optional<String> option(Invocation cli, String name) {
    return Optional.of(cli.option(name, "")).filter(value -> !value.isEmpty());
  }

  /** Like Docker, omits a variable that has no value and is not set locally. */
  private static List<String> variables(Invocation cli, CliEnvironment environment) {
    List<String> variables = new ArrayList<>();
    for (String variable : cli.option("-e", new String[0])) {
      if (variable.contains("=")) {
        variables.add(variable);
      } else {
        environment.variable(variable).ifPresent(value -> variables.add(variable + "=" + value));
      }
    }
    return variables;
  }
}
