package org.personalcontainers.cli.stack;

import java.util.List;
import java.util.stream.Stream;
import org.personalcontainers.cli.change.SpecChangeFlow;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.RestartStackRequest;
import org.personalcontainers.core.compose.ServiceName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl stack restart} and {@code pcctl app restart}. */
public record StackRestartCommand(StackKind kind) implements CliCommand {
  @Override
  public CommandSpec spec() {
    String rolling =
        "Replaces the containers of a service one at a time, with the same image and settings.";
    return kind == StackKind.APP
        ? SpecChangeFlow.helpPage(
                kind.synopsis("restart", "[OPTIONS]"),
                List.of(rolling),
                kind.examples("restart", ""))
            .addPositional(kind.argument())
        : SpecChangeFlow.helpPage(
                kind.synopsis("restart", "[SERVICE...] [OPTIONS]"),
                List.of(
                    rolling,
                    "The service's update_config applies. Jobs run again only if you name them."),
                kind.examples("restart", "", "web worker"))
            .addPositional(kind.argument())
            .addPositional(
                CliOptions.positionals(1, "SERVICE", "Services to restart (default: all)")
                    .toBuilder()
                    .arity("0..*")
                    .required(false)
                    .build());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    List<ServiceName> services =
        Stream.of(args.matchedPositionalValue(1, new String[0]))
            .map(StackRestartCommand::parseService)
            .toList();
    return StackChangeFlow.runNamed(
        args,
        console,
        StackChangeFlow.Goal.RUNNING,
        ApiEndpoints.RESTART_STACK.call(new RestartStackRequest(services)));
  }

  static ServiceName parseService(String text) {
    try {
      return new ServiceName(text);
    } catch (IllegalArgumentException invalid) {
      throw CliException.invalidInput(
          invalid.getMessage() + "\nTo list services, run: pcctl stack ps");
    }
  }
}
