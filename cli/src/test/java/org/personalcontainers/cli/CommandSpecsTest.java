package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.declaration.CommandGroup;
import org.personalcontainers.cli.declaration.CommandTreeEntry;
import org.personalcontainers.cli.declaration.Subcommand;
import picocli.CommandLine;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Checks the specs of all commands, and that pcctl accepts the command lines in the guides. */
final class CommandSpecsTest {
  private static final List<Path> GUIDES =
      List.of(
          Path.of("../docs/tutorial.md"),
          Path.of("../docs/guides/install.md"),
          Path.of("../docs/guides/three-pis.md"),
          Path.of("../docs/guides/digitalocean.md"),
          Path.of("../docs/guides/one-server.md"),
          Path.of("../docs/guides/configuration.md"),
          Path.of("../docs/guides/nodes.md"),
          Path.of("../docs/guides/certificates.md"),
          Path.of("../docs/guides/secrets.md"),
          Path.of("../docs/guides/stacks.md"),
          Path.of("../docs/guides/apps.md"),
          Path.of("../docs/guides/isolation.md"),
          Path.of("../docs/guides/login.md"),
          Path.of("../docs/guides/git.md"),
          Path.of("../docs/guides/stack-data.md"),
          Path.of("../docs/guides/stack-settings.md"),
          Path.of("../docs/guides/stack-networking.md"),
          Path.of("../docs/guides/compose.md"),
          Path.of("../docs/troubleshooting.md"));

  /** All other commands change something. */
  private static final Set<String> READ_ONLY =
      Set.of(
          "approvals",
          "jobs",
          "check",
          "completion",
          "config",
          "diff",
          "download",
          "events",
          "files",
          "dns",
          "updates",
          "sheet",
          "history",
          "logs",
          "ls",
          "password",
          "safe",
          "plan",
          "ps",
          "show",
          "status",
          "doctor",
          "top",
          "version");

  private static final Pattern COMMAND_LINE =
      Pattern.compile("(?m)^pcctl .*$|(?<=`)pcctl [^`]*(?=`)");

  static Stream<String> guideCommands() throws IOException {
    StringBuilder text = new StringBuilder();
    for (Path guide : GUIDES) {
      text.append(Files.readString(guide)).append("\n");
    }
    return COMMAND_LINE.matcher(text).results().map(result -> withoutShell(result.group()));
  }

  /** Removes a pipe or an output redirection, and turns a quoted argument into one word. */
  private static String withoutShell(String line) {
    return line.replaceFirst(" [>|] .*", "").replaceAll("\"[^\"]*\"", "quoted");
  }

  @ParameterizedTest
  @MethodSource("guideCommands")
  void parsesCommandFromGuide(String line) {
    List<String> args = Arrays.asList(line.split(" +")).subList(1, line.split(" +").length);
    CommandTreeEntry first = find(args.getFirst(), CommandDispatcher.subcommands());
    switch (first) {
      case CliCommand command -> parse(command, args.subList(1, args.size()));
      case CommandGroup group ->
          parse(find(args.get(1), group.commands()), args.subList(2, args.size()));
    }
  }

  static Stream<Subcommand<CliCommand>> commands() {
    return CommandDispatcher.subcommands().stream()
        .flatMap(subcommand ->
            switch (subcommand.target()) {
              case CliCommand command ->
                  Stream.of(
                      new Subcommand<>(subcommand.name(), subcommand.summary(), () -> command));
              case CommandGroup group -> group.commands().stream();
            });
  }

  /** Otherwise picocli prints a warning with the help. */
  @ParameterizedTest
  @MethodSource("commands")
  void helpLinesAreValidFormatStrings(Subcommand<CliCommand> command) {
    UsageMessageSpec usage =
        command.target().specWithSummary(command.name(), command.summary()).usageMessage();
    Stream.of(usage.description(), usage.footer())
        .flatMap(Stream::of)
        .forEach(line -> assertDoesNotThrow(() -> line.formatted(), line));
  }

  /** Three commands print a script or a file. */
  @ParameterizedTest
  @MethodSource("commands")
  void everyCommandHasOutputOption(Subcommand<CliCommand> command) {
    boolean isRaw = Set.of("completion", "config", "download").contains(command.name());
    assertEquals(
        !isRaw, command.target().spec().optionsMap().containsKey("--output"), command.name());
  }

  @ParameterizedTest
  @MethodSource("commands")
  void everyChangingCommandHasDryRun(Subcommand<CliCommand> command) {
    boolean changes = !READ_ONLY.contains(command.name());
    assertEquals(
        changes, command.target().spec().optionsMap().containsKey("--dry-run"), command.name());
  }

  private static <W extends CommandTreeEntry> W find(String name, List<Subcommand<W>> subcommands) {
    return subcommands.stream()
        .filter(subcommand -> subcommand.name().equals(name))
        .findFirst()
        .orElseThrow()
        .target();
  }

  /** A sentence can name a command without its arguments. */
  private static void parse(CliCommand command, List<String> rest) {
    if (!rest.isEmpty()) {
      CommandLine commandLine = new CommandLine(command.spec());
      assertTrue(commandLine.parseArgs(rest.toArray(String[]::new)).errors().isEmpty());
    }
  }
}
