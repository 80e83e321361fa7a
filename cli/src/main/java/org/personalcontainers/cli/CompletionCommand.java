package org.personalcontainers.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;

/** {@code pcctl completion}. The scripts get their candidates from {@link ShellCompleter}. */
final class CompletionCommand {
  static final List<String> SHELLS = List.of("bash", "zsh", "fish");

  private CompletionCommand() {}

  static CliCommand command() {
    return CliCommand.of("pcctl completion [bash|zsh|fish]")
        .description(
            """
            The script completes commands and options, and the names of stacks, services, nodes and
            other objects in the cluster. The Debian package installs it for all three shells.

            Names are omitted if the cluster does not respond within 2 seconds. To change this, set
            PCCTL_COMPLETION_TIMEOUT to a number of seconds.
            """)
        .examples(
            "source <(pcctl completion bash)",
            "source <(pcctl completion zsh)",
            "pcctl completion fish | source")
        .optionalArgument("SHELL", "bash (default), zsh or fish")
        .runs(CompletionCommand::run);
  }

  private static ExitCode run(Invocation cli) {
    String shell = cli.findArgument(0).orElse("bash");
    if (!SHELLS.contains(shell)) {
      throw CliException.invalidInput(
          "unsupported shell \"" + shell + "\": expected bash, zsh or fish");
    }
    try (InputStream script = CompletionCommand.class.getResourceAsStream("pcctl." + shell)) {
      Objects.requireNonNull(script).transferTo(cli.out());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return ExitCode.SUCCESS;
  }
}
