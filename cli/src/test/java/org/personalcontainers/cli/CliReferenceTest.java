package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.declaration.CommandGroup;
import org.personalcontainers.cli.declaration.CommandTreeEntry;
import org.personalcontainers.cli.declaration.Subcommand;

/** Generates docs/reference/cli.md from the help pages. Rewrite it with {@code -Dgolden=write}. */
final class CliReferenceTest {
  private static final Path REFERENCE = Path.of("../docs/reference/cli.md");

  private static final String INTRODUCTION =
      """
      # pcctl command reference

      <!-- Generated from the help pages by CliReferenceTest. To update, run it with -Dgolden=write. -->

      Add `--help` to any command to see its section of this page in the terminal.
      All commands use the same [exit codes](exit-codes.md).

      """;

  @Test
  void referenceMatchesHelpPages() throws IOException {
    String generated = generate();
    if ("write".equals(System.getProperty("golden"))) {
      Files.writeString(REFERENCE, generated);
    }

    assertEquals(
        generated,
        Files.readString(REFERENCE),
        "docs/reference/cli.md is stale; run CliReferenceTest with -Dgolden=write");
  }

  private static String generate() {
    List<Subcommand<CommandTreeEntry>> subcommands = CommandDispatcher.subcommands();
    StringBuilder page = new StringBuilder(INTRODUCTION).append(index("pcctl", subcommands));
    for (Subcommand<?> subcommand : subcommands) {
      String path = "pcctl " + subcommand.name();
      page.append("\n## ").append(path).append("\n\n");
      page.append(
          switch (subcommand.target()) {
            case CliCommand _ -> help(subcommand.name(), "--help");
            case CommandGroup group -> section(path, subcommand.name(), group);
          });
    }
    return page.toString();
  }

  private static String section(String path, String name, CommandGroup group) {
    StringBuilder section = new StringBuilder(index(path, group.commands()));
    for (Subcommand<?> command : group.commands()) {
      section.append("\n### %s %s\n\n".formatted(path, command.name()));
      section.append(help(name, command.name(), "--help"));
    }
    return section.toString();
  }

  private static String index(String parent, List<? extends Subcommand<?>> subcommands) {
    StringBuilder table = new StringBuilder("| Command | Description |\n|---|---|\n");
    for (Subcommand<?> subcommand : subcommands) {
      String path = parent + " " + subcommand.name();
      String anchor = path.replace(' ', '-');
      table.append("| [%s](#%s) | %s |\n".formatted(path, anchor, subcommand.summary()));
    }
    return table.toString();
  }

  /** Returns a help page as a code block, without the exit codes that every page repeats. */
  private static String help(String... args) {
    String help = CliResult.run(args).out();
    assertTrue(help.startsWith("Usage: "), help);
    String text = help.replaceFirst("\nExit codes:\n(.+\n)+", "").replaceAll(" +\n", "\n");
    return "```text\n" + text + "```\n";
  }
}
