package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.declaration.CommandGroup;
import org.personalcontainers.cli.declaration.Subcommand;

/** Tests command lookup and the help pages. */
final class CommandDispatcherTest {
  @Test
  void noArgumentsPrintsUsageAndFails() {
    CliResult result = CliResult.run();
    assertEquals(ExitCode.INVALID_INPUT, result.code());
    assertEquals("", result.out());
    assertTrue(result.err().startsWith("Usage: pcctl "), result.err());
  }

  @ParameterizedTest
  @CsvSource({"--help", "-h", "help"})
  void helpListsCommandsAndExitCodes(String help) {
    CliResult result = CliResult.run(help);
    assertEquals(ExitCode.SUCCESS, result.code());
    assertEquals("", result.err());
    for (Subcommand<?> subcommand : CommandDispatcher.subcommands()) {
      assertTrue(result.out().contains("  " + subcommand.name() + " "), result.out());
    }
    for (ExitCode code : ExitCode.values()) {
      assertTrue(result.out().contains("  " + code.number() + "   " + code.description()));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "versoin | unknown command \"pcctl versoin\"; did you mean \"version\"?",
        "complteion | unknown command \"pcctl complteion\"; did you mean \"completion\"?",
        "clutser | unknown command \"pcctl clutser\"; did you mean \"cluster\"?",
        "'cluster sohw' | unknown command \"pcctl cluster sohw\"; did you mean \"show\"?",
        "--helo | unknown command \"pcctl --helo\"; did you mean \"--help\"?",
        "xyz | unknown command \"pcctl xyz\"",
        "'version --otput json' | pcctl version: unknown option \"--otput\"; did you mean"
            + " \"--output\"?",
        "'version now' | pcctl version: unexpected argument \"now\"",
        "'version --output' | pcctl version: Missing required parameter for option '--output'",
        "'version --output xml' | invalid output format \"xml\": expected table, json or yaml",
      })
  void rejectsUnknownInputWithSuggestion(String args, String message) {
    CliResult result = CliResult.run(args.split(" ", -1));
    assertEquals(ExitCode.INVALID_INPUT, result.code());
    assertEquals("", result.out());
    assertTrue(result.err().contains(message), result.err());
    assertTrue(result.err().contains("--help") || args.endsWith("xml"), result.err());
  }

  @ParameterizedTest
  @MethodSource("commands")
  void everyCommandHasHelpWithExamples(List<String> names) {
    List<String> args = new ArrayList<>(names);
    args.add("--help");
    CliResult result = CliResult.run(args.toArray(String[]::new));
    assertEquals(ExitCode.SUCCESS, result.code());
    String path = "pcctl " + String.join(" ", names);
    assertTrue(result.out().startsWith("Usage: " + path), result.out());
    String examples = result.out().substring(result.out().indexOf("\nExamples:\n"));
    assertTrue(examples.contains(path), examples);
    assertTrue(result.out().contains("\nExit codes:\n"), result.out());
    assertFalse(result.out().matches("(?s).*\\w\\.\n *(yml|org|env)\\b.*"), "a name is split");
    assertEquals(result.out().lines().filter(line -> line.length() > 80).toList(), List.of());
  }

  static Stream<List<String>> commands() {
    return CommandDispatcher.subcommands().stream().flatMap(CommandDispatcherTest::commands);
  }

  private static Stream<List<String>> commands(Subcommand<?> subcommand) {
    return switch (subcommand.target()) {
      case CliCommand _ -> Stream.of(List.of(subcommand.name()));
      case CommandGroup group ->
          group.commands().stream().map(command -> List.of(subcommand.name(), command.name()));
    };
  }
}
