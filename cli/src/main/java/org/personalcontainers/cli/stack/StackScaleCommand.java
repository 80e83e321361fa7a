package org.personalcontainers.cli.stack;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.cli.change.SpecChangeFlow;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ScaleStackRequest;
import org.personalcontainers.core.app.AppComposeFile;
import org.personalcontainers.core.compose.ServiceName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl stack scale} and {@code pcctl app scale}. */
public record StackScaleCommand(StackKind kind) implements CliCommand {
  @Override
  public CommandSpec spec() {
    boolean isApp = kind == StackKind.APP;
    return SpecChangeFlow.helpPage(
            kind.synopsis("scale", isApp ? "REPLICAS [OPTIONS]" : "SERVICE=REPLICAS... [OPTIONS]"),
            List.of(
                "Running containers are not restarted.",
                "The next pcctl " + kind.group() + " deploy sets the number again."),
            isApp
                ? kind.examples("scale", "3", "0")
                : kind.examples("scale", "web=3", "web=2 worker=0"))
        .addPositional(kind.argument())
        .addPositional(
            isApp
                ? CliOptions.positional(1, "1", "REPLICAS", "Number of containers")
                : CliOptions.positionals(
                    1, "SERVICE=REPLICAS", "Service and its number of replicas"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    SortedMap<ServiceName, Integer> replicas = new TreeMap<>();
    if (kind == StackKind.APP) {
      replicas.put(
          new ServiceName(AppComposeFile.SERVICE), parseCount(args.matchedPositionalValue(1, "")));
    } else {
      for (String argument : args.matchedPositionalValue(1, new String[0])) {
        String[] parts = argument.split("=", 2);
        if (parts.length < 2) {
          throw CliException.invalidInput(
              "invalid argument \"%s\": expected SERVICE=REPLICAS, such as web=3\nTo list services, run: pcctl stack ps %s"
                  .formatted(argument, args.matchedPositionalValue(0, "")));
        }
        replicas.put(StackRestartCommand.parseService(parts[0]), parseCount(parts[1]));
      }
    }
    return StackChangeFlow.runNamed(
        args,
        console,
        StackChangeFlow.Goal.RUNNING,
        ApiEndpoints.SCALE_STACK.call(new ScaleStackRequest(replicas)));
  }

  private static int parseCount(String text) {
    if (!text.matches("[0-9]{1,9}")) {
      throw CliException.invalidInput(
          "invalid number of replicas \"" + text + "\": expected a number such as 3");
    }
    return Integer.parseInt(text);
  }
}
