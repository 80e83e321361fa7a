package org.personalcontainers.cli;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Accepts the docker command lines that have an exact equivalent in pcctl. {@link DockerHints}
 * covers the others. A path is the command line so far, such as {@code pcctl stack}.
 */
final class DockerSyntax {
  private DockerSyntax() {}

  /** Returns pcctl's name for a command, which can be the given name. */
  static String commandName(String path, String name) {
    return switch (path + " " + name) {
      case "pcctl stats" -> "top";
      case "pcctl secret create" -> "set";
      case "pcctl stack services" -> "ps";
      case "pcctl stack up" -> "deploy";
      case "pcctl stack down" -> "rm";
      default ->
          switch (name) {
            case "list" -> "ls";
            case "remove", "delete" -> "rm";
            case "inspect" -> "show";
            default -> name;
          };
    };
  }

  /** Converts the arguments of a command, which the path names as the user typed it. */
  static List<String> arguments(
      String path, CommandSpec spec, List<String> args, CliConsole console) {
    return switch (path) {
      case "pcctl stack deploy", "pcctl stack up" -> stackDeploy(spec, args, console);
      case "pcctl secret create" -> secretCreate(spec, args);
      default -> args;
    };
  }

  /** Converts {@code -c FILE NAME} to {@code FILE --name NAME}, and Docker's other options. */
  private static List<String> stackDeploy(CommandSpec spec, List<String> args, CliConsole console) {
    List<String> converted = new ArrayList<>();
    List<String> files = new ArrayList<>();
    for (Iterator<String> rest = args.iterator(); rest.hasNext(); ) {
      String argument = rest.next();
      String[] option = argument.split("=", 2);
      switch (option[0]) {
        case "-c", "--compose-file" -> files.add(value(option, rest));
        case "-d", "--detach" -> {
          if (!argument.endsWith("=false")) {
            converted.add(CliOptions.NO_WAIT);
          }
        }
        case "--prune" -> {
          if (argument.endsWith("=false")) {
            throw CliException.invalidInput(
                "--prune=false is not supported: a deployment always removes the services that are"
                    + " not in the file");
          }
        }
        case "--with-registry-auth" ->
            console.warn(
                "--with-registry-auth is ignored: the cluster uses its own registry credentials\n"
                    + "To store credentials in the cluster, run: pcctl registry login");
        case "--resolve-image" ->
            console.warn(
                "--resolve-image "
                    + value(option, rest)
                    + " is ignored: a tag is pinned to its digest when it is first deployed");
        default -> converted.add(argument);
      }
    }
    if (files.size() > 1 || files.stream().anyMatch(file -> file.contains(","))) {
      throw CliException.invalidInput(
          "cannot merge several compose files\n"
              + "To merge them with Docker, run: docker stack config -c "
              + String.join(" -c ", files)
              + " > merged.yml");
    }
    if (!files.isEmpty()) {
      List<Integer> positionals = CommandArguments.scan(spec, converted).positionals();
      if (!positionals.isEmpty()) {
        converted.add(positionals.getFirst(), "--name");
      }
      converted.addFirst(files.getFirst());
    }
    return converted;
  }

  private static String value(String[] option, Iterator<String> rest) {
    if (option.length == 1 && !rest.hasNext()) {
      throw CliException.invalidInput("option " + option[0] + " requires a value");
    }
    return option.length == 1 ? rest.next() : option[1];
  }

  /** Converts {@code NAME FILE} to {@code NAME --from-file FILE}, and {@code NAME -} to NAME. */
  private static List<String> secretCreate(CommandSpec spec, List<String> args) {
    List<String> converted = new ArrayList<>(args);
    Optional<Integer> file =
        CommandArguments.scan(spec, args).positionals().stream().skip(1).findFirst();
    if (file.isPresent() && args.get(file.get()).equals("-")) {
      converted.remove(file.get().intValue());
    } else if (file.isPresent()) {
      converted.add(file.get(), "--from-file");
    }
    return converted;
  }
}
