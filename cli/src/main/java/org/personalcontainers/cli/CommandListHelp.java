package org.personalcontainers.cli;

import java.io.PrintStream;
import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CommandTreeEntry;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.Subcommand;

/**
 * The help pages that list commands: {@code pcctl --help} and {@code pcctl GROUP --help}. They are
 * printed without picocli, which would have to build the spec of every command.
 */
record CommandListHelp(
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
