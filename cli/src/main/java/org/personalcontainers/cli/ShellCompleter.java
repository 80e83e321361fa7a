package org.personalcontainers.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.alert.AlertCommands;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.declaration.CommandGroup;
import org.personalcontainers.cli.declaration.CommandTreeEntry;
import org.personalcontainers.cli.declaration.Subcommand;
import org.personalcontainers.core.compose.StackCatalogue;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The hidden command {@code pcctl __complete ARGUMENT...}, which the completion scripts call. The
 * last argument is the incomplete one. It prints one candidate per line, optionally followed by a
 * tab and a description. The line {@code :files} requests file names from the shell.
 */
record ShellCompleter(CliConsole console, String current) {
  static final String COMMAND = "__complete";
  private static final String FILES = ":files";

  static void run(List<String> args, CliConsole console) {
    if (!args.isEmpty()) {
      List<String> before = new ArrayList<>(args.subList(0, args.size() - 1));
      if (!before.isEmpty() && before.getFirst().equals("help")) {
        before.removeFirst();
      }
      new ShellCompleter(console, args.getLast())
          .candidates("pcctl", CommandDispatcher.subcommands(), before).stream()
              .filter(line -> line.equals(FILES) || line.startsWith(args.getLast()))
              .forEach(line -> console.out().print(line + "\n"));
    }
  }

  private <T extends CommandTreeEntry> List<String> candidates(
      String path, List<Subcommand<T>> entries, List<String> before) {
    if (before.isEmpty()) {
      return entries.stream().map(entry -> entry.name() + "\t" + entry.summary()).toList();
    }
    Optional<Subcommand<T>> entry = CommandDispatcher.find(path, before.getFirst(), entries);
    if (entry.isEmpty()) {
      return List.of();
    }
    String fullPath = path + " " + entry.get().name();
    List<String> rest = before.subList(1, before.size());
    CommandTreeEntry target = entry.get().target();
    return target instanceof CommandGroup group
        ? candidates(fullPath, group.commands(), rest)
        : candidates(fullPath, ((CliCommand) target).spec(), rest);
  }

  private List<String> candidates(String path, CommandSpec spec, List<String> args) {
    CommandArguments scanned = CommandArguments.scan(spec, args);
    List<String> positionals = scanned.positionals().stream().map(args::get).toList();
    CompletionNames names = new CompletionNames(console, args, positionals);
    if (scanned.pendingOption().isPresent()) {
      return values(path, scanned.pendingOption().get(), names);
    }
    if (args.contains("--")) {
      return List.of();
    }
    String[] assignment = current.split("=", 2);
    OptionSpec assigned = spec.optionsMap().get(assignment[0]);
    if (assigned != null && assignment.length == 2) {
      return values(path, assigned, names).stream()
          .map(value -> value.equals(FILES) ? value : assignment[0] + "=" + value)
          .toList();
    }
    if (current.startsWith("-")) {
      return spec.options().stream()
          .filter(option -> !option.hidden())
          .map(option -> option.longestName() + "\t" + String.join(" ", option.description()))
          .toList();
    }
    return spec.positionalParameters().stream()
        .filter(positional -> positional.index().contains(positionals.size()))
        .findFirst()
        .map(positional -> values(path, positional, names))
        .orElse(List.of());
  }

  /** The label in the help page determines the kind of value. */
  private static List<String> values(String path, ArgSpec argument, CompletionNames names) {
    List<String> values = new ArrayList<>();
    Optional.ofNullable(argument.completionCandidates())
        .ifPresent(declared -> declared.forEach(values::add));
    values.addAll(
        switch (argument.paramLabel()) {
          case "FILE" -> argument.isPositional() ? composeFiles() : List.of(FILES);
          case "ENTRY" -> StackCatalogue.names();
          case "CODE" -> AlertCommands.codes();
          case "SHELL" -> CompletionCommand.SHELLS;
          case "ROLE" -> List.of("viewer", "deployer", "admin");
          case "LEVEL" -> List.of("info", "warning", "error");
          case "ls | revoke" -> List.of("ls", "revoke");
          case "STACK" -> names.stacks();
          case "APP" -> names.apps();
          case "SERVICE" -> names.services();
          case "SERVICE=REPLICAS" -> names.services().stream().map(name -> name + "=").toList();
          case "NODE" -> path.endsWith(" admit") ? names.pendingNodes() : names.nodes();
          case "NAME" -> namedObjects(path, argument, names);
          default -> List.<String>of();
        });
    return values;
  }

  private static List<String> composeFiles() {
    List<String> values = new ArrayList<>(StackCatalogue.names());
    values.add(FILES);
    return values;
  }

  private static List<String> namedObjects(String path, ArgSpec argument, CompletionNames names) {
    String kind =
        argument instanceof OptionSpec option ? option.longestName() : path.split(" ", -1)[1];
    return switch (path.endsWith(" add") && argument.isPositional() ? "" : kind) {
      case "context", "--context" -> names.contexts();
      case "user", "--user" -> names.users();
      case "secret" -> names.secrets();
      case "cert" -> names.certificates();
      case "--name" -> names.stacks();
      default -> List.of();
    };
  }
}
