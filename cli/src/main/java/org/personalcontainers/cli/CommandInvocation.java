package org.personalcontainers.cli;

import java.util.Collection;
import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.HelpPage;
import org.personalcontainers.cli.output.OutputFormat;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Parses the arguments of one command and runs it. The path is the full command name, such as
 * {@code pcctl node ls}.
 */
record CommandInvocation(String path, String summary, CliCommand command) {
  ExitCode run(List<String> rest, CliConsole console) {
    CommandSpec spec =
        HelpPage.withSummary(path.substring(path.lastIndexOf(' ') + 1), summary, command);
    // Commands interpret arguments that start with @ themselves: an htpasswd file or an image
    // digest.
    CommandLine commandLine = new CommandLine(spec).setExpandAtFiles(false);
    ParseResult args = parse(commandLine, DockerSyntax.arguments(path, spec, rest, console));
    if (args.isUsageHelpRequested()) {
      commandLine.usage(console.out(), Ansi.OFF);
      return ExitCode.SUCCESS;
    }
    // Validates the output format before the command changes anything.
    OutputFormat.of(args);
    // Fixes the factor before the command waits for input or a download.
    console.environment().timeoutFactor();
    return command.run(args, console);
  }

  private ParseResult parse(CommandLine commandLine, List<String> rest) {
    try {
      return commandLine.parseArgs(rest.toArray(String[]::new));
    } catch (UnmatchedArgumentException unmatched) {
      throw usageError(
          describeUnmatched(unmatched.getUnmatched().getFirst(), commandLine.getCommandSpec()));
    } catch (ParameterException invalid) {
      throw usageError(String.valueOf(invalid.getMessage()));
    }
  }

  private CliException usageError(String message) {
    return CliException.invalidInput(
        path + ": " + message + "\nFor usage, run: " + path + " --help");
  }

  private static String describeUnmatched(String argument, CommandSpec spec) {
    Collection<String> known = spec.optionsMap().keySet();
    String prefix = argument.startsWith("-") ? "unknown option " : "unexpected argument ";
    String advice =
        DockerHints.forOption(argument, spec)
            .map(hint -> "\n" + hint)
            .orElseGet(() -> CommandSuggestion.suffix(argument, known));
    return prefix + "\"" + argument + "\"" + advice;
  }
}
