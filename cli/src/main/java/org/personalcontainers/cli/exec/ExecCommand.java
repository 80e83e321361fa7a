package org.personalcontainers.cli.exec;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliEnvironment;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ExecEvent;
import org.personalcontainers.core.api.ExecRequest;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.StackName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * {@code pcctl stack exec} and {@code pcctl app exec}.
 *
 * @param isApp whether the command takes no service name
 */
public record ExecCommand(boolean isApp) implements CliCommand {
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

  @Override
  public CommandSpec spec() {
    CommandSpec spec =
        ApiGetCommand.helpPage(
            synopsis(),
            List.of(
                "Works like docker exec, and exits with the exit code of the command.",
                "Options must come before the name.",
                "By default, the command runs in the running replica with the lowest number.",
                "If pcctl ends first, the command receives SIGHUP.",
                "--output applies only to --dry-run."),
            isApp
                ? List.of(
                    "pcctl app exec -it podinfo sh",
                    "pcctl app exec -i db psql -U postgres < dump.sql",
                    "pcctl app exec db pg_dump -U postgres > dump.sql")
                : List.of(
                    "pcctl stack exec -it blog web sh",
                    "pcctl stack exec --node pi2 -u root blog web ls -l /data",
                    "pcctl stack exec blog db pg_dump -U postgres > dump.sql"));
    spec.parser().stopAtPositional(true);
    if (isApp) {
      spec.addPositional(CliOptions.positional(0, "1", "APP", "App name"));
    } else {
      spec.addPositional(CliOptions.positional(0, "1", "STACK", "Stack name"))
          .addPositional(CliOptions.positional(1, "1", "SERVICE", "Service name"));
    }
    return spec.addPositional(
            CliOptions.positionals(commandIndex(), "COMMAND", "Program and its arguments"))
        .addOption(CliOptions.flag("Send standard input to the command", "-i", "--interactive"))
        .addOption(CliOptions.flag("Allocate a pseudo-terminal", "-t", "--tty"))
        .addOption(CliOptions.value("USER[:GROUP]", "Run as this user", "-u", "--user"))
        .addOption(CliOptions.value("DIR", "Working directory in the container", "-w", "--workdir"))
        .addOption(
            CliOptions.repeatable(
                "NAME[=VALUE]",
                "Set a variable; without a value, copy the local one",
                "-e",
                "--env"))
        .addOption(
            OptionSpec.builder("--replica", "--index")
                .type(Integer.class)
                .paramLabel("N")
                .description("Use this replica")
                .build())
        .addOption(CliOptions.value("NODE", "Use a task on this node", "--node"))
        .addOption(CliOptions.flag("Show the selected task without running anything", "--dry-run"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    ApiCall<ExecRequest, ExecEvent> call;
    try {
      call =
          ApiEndpoints.EXEC
              .call(request(args, console))
              .with(ApiParameters.STACK, new StackName(name(args, 0)));
    } catch (IllegalArgumentException e) {
      throw CliException.invalidInput(e.getMessage() + "\nUsage: " + synopsis());
    }
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      // Selects a reachable manager. The stream and the input must go to the same one.
      var _ = client.send(ApiEndpoints.WHOAMI);
      if (!CliOptions.isSet(args, CliOptions.DRY_RUN)) {
        return new ExecClient(client, console, call).run();
      }
      client.stream(call.dryRun(), event -> printDryRun(event, OutputFormat.of(args), console));
      return ExitCode.SUCCESS;
    }
  }

  private static boolean printDryRun(ExecEvent event, OutputFormat format, CliConsole console) {
    if (format == OutputFormat.TABLE && event instanceof ExecEvent.Selected task) {
      console.out().println("The command would run in task " + task.describe() + ".");
    } else {
      new ResponseOutput<>(JsonCodec.of(ExecEvent.class), event, List.of())
          .print(console.out(), format);
    }
    return false;
  }

  private ExecRequest request(ParseResult args, CliConsole console) {
    boolean stdin = CliOptions.isSet(args, "-i");
    boolean tty = CliOptions.isSet(args, "-t");
    boolean isTerminal = tty && (console.environment().isInputTerminal() || console.isTerminal());
    if (stdin && tty && !isTerminal) {
      throw CliException.invalidInput(
          "the input device is not a TTY\nTo pipe input to the command, use -i without -t.");
    }
    return new ExecRequest(
        isApp ? Optional.empty() : Optional.of(new ServiceName(name(args, 1))),
        Optional.ofNullable(args.<Integer>matchedOptionValue("--replica", null)),
        option(args, "--node").map(NodeName::new),
        new ExecRequest.Command(
            command(args),
            stdin,
            tty,
            isTerminal ? LocalTerminal.size() : Optional.empty(),
            option(args, "-u"),
            option(args, "-w"),
            variables(args, console.environment())));
  }

  private static String name(ParseResult args, int index) {
    String name = args.matchedPositionalValue(index, "");
    rejectOption(name);
    return name;
  }

  /** Accepts "--" before the command, as kubectl does. */
  private List<String> command(ParseResult args) {
    List<String> all = List.of(args.matchedPositionalValue(commandIndex(), new String[0]));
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

  private static Optional<String> option(ParseResult args, String name) {
    return Optional.of(args.matchedOptionValue(name, "")).filter(value -> !value.isEmpty());
  }

  /** Like Docker, omits a variable that has no value and is not set locally. */
  private static List<String> variables(ParseResult args, CliEnvironment environment) {
    List<String> variables = new ArrayList<>();
    for (String variable : args.matchedOptionValue("-e", new String[0])) {
      if (variable.contains("=")) {
        variables.add(variable);
      } else {
        environment.variable(variable).ifPresent(value -> variables.add(variable + "=" + value));
      }
    }
    return variables;
  }
}
