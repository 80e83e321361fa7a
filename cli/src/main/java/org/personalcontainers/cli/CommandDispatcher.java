package org.personalcontainers.cli;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.alert.AlertCommands;
import org.personalcontainers.cli.app.AppCommands;
import org.personalcontainers.cli.cert.CertCommands;
import org.personalcontainers.cli.cluster.ClusterCommands;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CommandGroup;
import org.personalcontainers.cli.command.CommandTreeEntry;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.context.ContextCommands;
import org.personalcontainers.cli.network.NetworkCommands;
import org.personalcontainers.cli.node.NodeCommands;
import org.personalcontainers.cli.operation.OperationCommands;
import org.personalcontainers.cli.registry.RegistryCommands;
import org.personalcontainers.cli.secret.SecretCommands;
import org.personalcontainers.cli.stack.StackCommands;
import org.personalcontainers.cli.user.TokenCommands;
import org.personalcontainers.cli.user.UiCommand;
import org.personalcontainers.cli.user.UserCommands;
import org.personalcontainers.cli.volume.VolumeCommands;

/** Finds and runs the command named by the command-line arguments. */
final class CommandDispatcher {
  private final CliConsole console;

  CommandDispatcher(CliConsole console) {
    this.console = console;
  }

  static List<CommandTreeEntry> subcommands() {
    return List.of(
        new ClusterCommands(),
        new NodeCommands(),
        new NetworkCommands(),
        new VolumeCommands(),
        new StackCommands(),
        new AppCommands(),
        new SecretCommands(),
        new RegistryCommands(),
        new CertCommands(),
        new AlertCommands(),
        new OperationCommands(),
        new UserCommands(),
        new TokenCommands(),
        new ContextCommands(),
        new EventsCommand(),
        new TopCommand(),
        new UiCommand(),
        new CompletionCommand(),
        new VersionCommand());
  }

  ExitCode run(List<String> args) {
    try {
      return dispatch(args);
    } catch (CliException error) {
      console.error(error);
      return error.code();
    }
  }

  private ExitCode dispatch(List<String> rawArgs) {
    List<String> args =
        rawArgs.equals(List.of("--version")) ? List.of("version") : helpLast(rawArgs);
    List<CommandTreeEntry> subcommands = subcommands();
    CommandListHelp help = CommandListHelp.ofRoot(subcommands);
    if (args.isEmpty()) {
      return print(help, console.err(), ExitCode.INVALID_INPUT);
    }
    if (isHelpRequest(args.getFirst())) {
      return print(help, console.out(), ExitCode.SUCCESS);
    }
    List<String> rest = args.subList(1, args.size());
    if (args.getFirst().equals(ShellCompleter.COMMAND)) {
      ShellCompleter.run(rest, console);
      return ExitCode.SUCCESS;
    }
    CommandTreeEntry subcommand = require("pcctl", args, subcommands);
    // A pattern switch would make the JVM generate a class at every start, which the AOT cache
    // cannot store.
    if (subcommand instanceof CliCommand command) {
      return new CommandInvocation("pcctl " + args.getFirst(), command).run(rest, console);
    }
    return dispatchGroup((CommandGroup) subcommand, helpLast(rest));
  }

  private ExitCode dispatchGroup(CommandGroup group, List<String> args) {
    if (args.isEmpty()) {
      return print(CommandListHelp.of(group), console.err(), ExitCode.INVALID_INPUT);
    }
    if (isHelpRequest(args.getFirst())) {
      return print(CommandListHelp.of(group), console.out(), ExitCode.SUCCESS);
    }
    String path = "pcctl " + group.name();
    return new CommandInvocation(
            path + " " + args.getFirst(), require(path, args, group.commands()))
        .run(args.subList(1, args.size()), console);
  }

  /** Converts {@code help stack deploy} to {@code stack deploy --help}. */
  private static List<String> helpLast(List<String> args) {
    if (args.isEmpty() || !args.getFirst().equals("help")) {
      return args;
    }
    List<String> converted = new ArrayList<>(args.subList(1, args.size()));
    converted.add(Math.min(converted.size(), 2), "--help");
    return converted;
  }

  private static boolean isHelpRequest(String argument) {
    return argument.equals("--help") || argument.equals("-h") || argument.equals("help");
  }

  private static ExitCode print(CommandListHelp help, PrintStream stream, ExitCode code) {
    help.print(stream);
    return code;
  }

  /** Finds a subcommand by its name or by Docker's name for it. */
  static <W extends CommandTreeEntry> Optional<W> find(
      String path, String name, List<W> subcommands) {
    for (String candidate : List.of(name, DockerSyntax.commandName(path, name))) {
      for (W subcommand : subcommands) {
        if (subcommand.name().equals(candidate)) {
          return Optional.of(subcommand);
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the subcommand that the first argument names. */
  private static <W extends CommandTreeEntry> W require(
      String path, List<String> args, List<W> subcommands) {
    String name = args.getFirst();
    Optional<W> found = find(path, name, subcommands);
    if (found.isPresent()) {
      return found.get();
    }
    List<String> known = new ArrayList<>(subcommands.stream().map(CommandTreeEntry::name).toList());
    known.addAll(List.of("--help", "--version"));
    List<String> line = new ArrayList<>(List.of(path.split(" ", -1)));
    line.addAll(args);
    String advice =
        DockerHints.forCommand(line.subList(1, line.size()))
            .map(hint -> "\n" + hint)
            .orElseGet(() -> CommandSuggestion.suffix(name, known));
    throw CliException.invalidInput(
        "unknown command \"%s %s\"%s\nFor usage, run: %s --help"
            .formatted(path, name, advice, path));
  }
}
