package org.personalcontainers.cli;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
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
import org.personalcontainers.cli.secret.SecretCommands;
import org.personalcontainers.cli.stack.StackCommands;
import org.personalcontainers.cli.user.TokenCommands;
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
        new CertCommands(),
        new UserCommands(),
        new TokenCommands(),
        new ContextCommands(),
        new EventsCommand(),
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
    List<String> args = rawArgs.equals(List.of("--version")) ? List.of("version") : rawArgs;
    List<CommandTreeEntry> subcommands = subcommands();
    CommandListHelp help = CommandListHelp.ofRoot(subcommands);
    if (args.isEmpty()) {
      return print(help, console.err(), ExitCode.INVALID_INPUT);
    }
    if (isHelpRequest(args.getFirst())) {
      return print(help, console.out(), ExitCode.SUCCESS);
    }
    List<String> rest = args.subList(1, args.size());
    CommandTreeEntry subcommand = find(args.getFirst(), "pcctl", subcommands);
    // A pattern switch would make the JVM generate a class at every start, which the AOT cache
    // cannot store.
    if (subcommand instanceof CliCommand command) {
      return new CommandInvocation("pcctl " + command.name(), command).run(rest, console);
    }
    return dispatchGroup((CommandGroup) subcommand, rest);
  }

  private ExitCode dispatchGroup(CommandGroup group, List<String> args) {
    if (args.isEmpty()) {
      return print(CommandListHelp.of(group), console.err(), ExitCode.INVALID_INPUT);
    }
    if (isHelpRequest(args.getFirst())) {
      return print(CommandListHelp.of(group), console.out(), ExitCode.SUCCESS);
    }
    String path = "pcctl " + group.name();
    CliCommand command = find(args.getFirst(), path, group.commands());
    return new CommandInvocation(path + " " + command.name(), command)
        .run(args.subList(1, args.size()), console);
  }

  private static boolean isHelpRequest(String argument) {
    return argument.equals("--help") || argument.equals("-h") || argument.equals("help");
  }

  private static ExitCode print(CommandListHelp help, PrintStream stream, ExitCode code) {
    help.print(stream);
    return code;
  }

  private static <W extends CommandTreeEntry> W find(
      String name, String path, Collection<W> subcommands) {
    for (W subcommand : subcommands) {
      if (subcommand.name().equals(name)) {
        return subcommand;
      }
    }
    List<String> known = new ArrayList<>(subcommands.stream().map(CommandTreeEntry::name).toList());
    known.addAll(List.of("--help", "--version"));
    throw CliException.invalidInput(
        "unknown command \""
            + path
            + " "
            + name
            + "\""
            + CommandSuggestion.suffix(name, known)
            + "\nFor usage, run: "
            + path
            + " --help");
  }
}
