package org.personalcontainers.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.HelpPage;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl completion}. The scripts get their candidates from {@link ShellCompleter}. */
final class CompletionCommand implements CliCommand {
  static final List<String> SHELLS = List.of("bash", "zsh", "fish");

  @Override
  public CommandSpec spec() {
    return HelpPage.of(
            "pcctl completion [bash|zsh|fish]",
            List.of(
                "The script completes commands and options, and the names of stacks, services,"
                    + " nodes and other objects in the cluster.",
                "The Debian package installs it for all three shells.",
                "",
                "Names are omitted if the cluster does not respond within 2 seconds. To change"
                    + " this, set PCCTL_COMPLETION_TIMEOUT to a number of seconds."),
            List.of(
                "source <(pcctl completion bash)",
                "source <(pcctl completion zsh)",
                "pcctl completion fish | source"))
        .addPositional(CliOptions.positional(0, "0..1", "SHELL", "bash (default), zsh or fish"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    String shell = args.matchedPositionalValue(0, "bash");
    if (!SHELLS.contains(shell)) {
      throw CliException.invalidInput(
          "unsupported shell \"" + shell + "\": expected bash, zsh or fish");
    }
    try (InputStream script = CompletionCommand.class.getResourceAsStream("pcctl." + shell)) {
      Objects.requireNonNull(script).transferTo(console.out());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return ExitCode.SUCCESS;
  }
}
