package org.personalcontainers.cli;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.personalcontainers.cli.alert.AlertCommands;
import org.personalcontainers.cli.app.AppCommands;
import org.personalcontainers.cli.backup.BackupCommands;
import org.personalcontainers.cli.cert.CertCommands;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.cluster.ClusterCommands;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.context.ContextCommands;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.declaration.CommandGroup;
import org.personalcontainers.cli.declaration.CommandTreeEntry;
import org.personalcontainers.cli.declaration.Subcommand;
import org.personalcontainers.cli.image.ImageCommands;
import org.personalcontainers.cli.imports.ImportCommand;
import org.personalcontainers.cli.network.NetworkCommands;
import org.personalcontainers.cli.node.NodeCommands;
import org.personalcontainers.cli.operation.OperationCommands;
import org.personalcontainers.cli.output.KeyValueOutput;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.registry.RegistryCommands;
import org.personalcontainers.cli.secret.SecretCommands;
import org.personalcontainers.cli.share.ShareCommands;
import org.personalcontainers.cli.source.SourceCommands;
import org.personalcontainers.cli.stack.StackCommands;
import org.personalcontainers.cli.user.TokenCommands;
import org.personalcontainers.cli.user.UiCommand;
import org.personalcontainers.cli.user.UserCommands;
import org.personalcontainers.cli.volume.VolumeCommands;
import org.personalcontainers.core.process.BuildVersion;
import org.personalcontainers.core.value.SpellingSuggester;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Finds and runs the command named by the command-line arguments. */
record CommandDispatcher(CliConsole console) {

  static List<Subcommand<CommandTreeEntry>> subcommands() {
    return List.of(
        new Subcommand<>("cluster", "Manage the cluster", ClusterCommands::group),
        new Subcommand<>("node", "Manage nodes", NodeCommands::group),
        new Subcommand<>("network", "Manage networks", NetworkCommands::group),
        new Subcommand<>("share", "Manage NAS shares", ShareCommands::group),
        new Subcommand<>("source", "Deploy stacks from Git repositories", SourceCommands::group),
        new Subcommand<>("volume", "Manage volumes", VolumeCommands::group),
        new Subcommand<>("backup", "Make, test and restore backups", BackupCommands::group),
        new Subcommand<>(
            "stack",
            "Manage stacks",
            () ->
                StackCommands.group()
                    .add(
                        "import",
                        "Move an app with its data from a Docker Compose host",
                        ImportCommand::command)),
        new Subcommand<>("app", "Manage single-image apps", AppCommands::group),
        new Subcommand<>("secret", "Manage secrets", SecretCommands::group),
        new Subcommand<>("image", "Push your own images to the nodes", ImageCommands::group),
        new Subcommand<>("registry", "Manage logins to image registries", RegistryCommands::group),
        new Subcommand<>("cert", "Manage HTTPS certificates", CertCommands::group),
        new Subcommand<>("alert", "List, test and mute alerts", AlertCommands::group),
        new Subcommand<>("operation", "Manage long-running operations", OperationCommands::group),
        new Subcommand<>("user", "Manage users", UserCommands::group),
        new Subcommand<>("token", "Manage API tokens", TokenCommands::group),
        new Subcommand<>(
            "context", "Manage connections to remote clusters", ContextCommands::group),
        new Subcommand<>("events", "Show recent cluster events", EventsCommand::command),
        new Subcommand<>(
            "top", "Show the live resource usage of nodes and services", TopCommand::command),
        new Subcommand<>("ui", "Print a one-time login link to the web UI", UiCommand::command),
        new Subcommand<>(
            "completion",
            "Print the completion script for bash, zsh or fish",
            CompletionCommand::command),
        new Subcommand<>("version", "Show the pcctl and Java versions", VersionCommand::command));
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
    List<Subcommand<CommandTreeEntry>> subcommands = subcommands();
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
    Subcommand<CommandTreeEntry> subcommand = require("pcctl", args, subcommands);
    CommandTreeEntry target = subcommand.target();
    // A pattern switch would make the JVM generate a class at every start, which the AOT cache
    // cannot store.
    if (target instanceof CliCommand command) {
      return new SelectedCommand("pcctl " + args.getFirst(), subcommand.summary(), command)
          .run(rest, console);
    }
    List<Subcommand<CliCommand>> commands = ((CommandGroup) target).commands();
    return dispatchGroup(subcommand, commands, helpLast(rest));
  }

  private ExitCode dispatchGroup(
      Subcommand<?> group, List<Subcommand<CliCommand>> commands, List<String> args) {
    if (args.isEmpty()) {
      return print(CommandListHelp.of(group, commands), console.err(), ExitCode.INVALID_INPUT);
    }
    if (isHelpRequest(args.getFirst())) {
      return print(CommandListHelp.of(group, commands), console.out(), ExitCode.SUCCESS);
    }
    String path = "pcctl " + group.name();
    Subcommand<CliCommand> command = require(path, args, commands);
    return new SelectedCommand(path + " " + args.getFirst(), command.summary(), command.target())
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
  static <W extends CommandTreeEntry> Optional<Subcommand<W>> find(
      String path, String name, List<Subcommand<W>> subcommands) {
    for (String candidate : List.of(name, DockerSyntax.commandName(path, name))) {
      for (Subcommand<W> subcommand : subcommands) {
        if (subcommand.name().equals(candidate)) {
          return Optional.of(subcommand);
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the subcommand that the first argument names. */
  private static <W extends CommandTreeEntry> Subcommand<W> require(
      String path, List<String> args, List<Subcommand<W>> subcommands) {
    String name = args.getFirst();
    Optional<Subcommand<W>> found = find(path, name, subcommands);
    if (found.isPresent()) {
      return found.get();
    }
    List<String> known = new ArrayList<>(subcommands.stream().map(Subcommand::name).toList());
    known.addAll(List.of("--help", "--version"));
    List<String> line = new ArrayList<>(List.of(path.split(" ", -1)));
    line.addAll(args);
    String advice =
        DockerHints.forCommand(line.subList(1, line.size()))
            .map(hint -> "\n" + hint)
            .orElseGet(() -> suggestion(name, known));
    throw CliException.invalidInput(
        "unknown command \"%s %s\"%s\nFor usage, run: %s --help"
            .formatted(path, name, advice, path));
  }

  /**
   * Returns a "did you mean" suffix for an error message, or an empty string if no candidate is
   * similar.
   */
  private static String suggestion(String input, Collection<String> candidates) {
    return SpellingSuggester.suggest(input, candidates)
        .map(candidate -> "; did you mean \"" + candidate + "\"?")
        .orElse("");
  }

  /**
   * Parses the arguments of one command and runs it. The path is the full command name, such as
   * {@code pcctl node ls}.
   */
  private record SelectedCommand(String path, String summary, CliCommand command) {
    ExitCode run(List<String> rest, CliConsole console) {
      CommandSpec spec =
          command.specWithSummary(path.substring(path.lastIndexOf(' ') + 1), summary);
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
              .orElseGet(() -> suggestion(argument, known));
      return prefix + "\"" + argument + "\"" + advice;
    }
  }

  /**
   * The help pages that list commands: {@code pcctl --help} and {@code pcctl GROUP --help}. They
   * are printed without picocli, which would have to build the spec of every command.
   */
  private record CommandListHelp(
      String path,
      String description,
      List<? extends Subcommand<?>> subcommands,
      List<String> examples) {
    static CommandListHelp ofRoot(List<Subcommand<CommandTreeEntry>> subcommands) {
      return new CommandListHelp(
          "pcctl",
          "Manage a highly available Docker Swarm on a few small machines.",
          subcommands,
          List.of(
              "pcctl cluster status",
              "pcctl app deploy nginx --domain blog.example.org",
              "pcctl stack deploy --help"));
    }

    static CommandListHelp of(Subcommand<?> group, List<Subcommand<CliCommand>> commands) {
      String path = "pcctl " + group.name();

      return new CommandListHelp(
          path,
          group.summary() + ".",
          commands,
          commands.stream().map(command -> path + " " + command.name() + " --help").toList());
    }

    void print(PrintStream out) {
      out.print("Usage: " + path + synopsis() + "\n\n" + description + "\n\n");
      out.print("Commands:\n");
      subcommands.forEach(subcommand -> out.print(formatRow(subcommand)));
      out.print("\nOptions:\n  -h, --help   Show help\n");
      printExitCodes(out);
      out.print("\nExamples:\n");
      examples.forEach(example -> out.print("  " + example + "\n"));
    }

    private String synopsis() {
      return path.equals("pcctl") ? " COMMAND [SUBCOMMAND] [OPTIONS]" : " COMMAND [OPTIONS]";
    }

    private String formatRow(Subcommand<?> subcommand) {
      int width = subcommands.stream().mapToInt(other -> other.name().length()).max().orElse(0);
      String gap = " ".repeat(width - subcommand.name().length() + 3);
      return "  " + subcommand.name() + gap + subcommand.summary() + "\n";
    }

    private static void printExitCodes(PrintStream out) {
      out.print("\nExit codes:\n");
      for (ExitCode code : ExitCode.values()) {
        out.print("  " + code.number() + "   " + code.description() + "\n");
      }
    }
  }

  /** {@code pcctl version}. */
  private static final class VersionCommand {

    static CliCommand command() {
      return CliCommand.of("pcctl version [--output FORMAT]")
          .examples("pcctl version", "pcctl version --output json")
          .add(OutputFormat.option())
          .runs(VersionCommand::run);
    }

    private static ExitCode run(Invocation cli) {
      SequencedMap<String, String> fields = new LinkedHashMap<>();
      fields.put("pcctl", BuildVersion.NUMBER);
      fields.put("java", System.getProperty("java.runtime.version"));
      new KeyValueOutput(fields).print(cli.out(), cli.format());
      return ExitCode.SUCCESS;
    }
  }
}
