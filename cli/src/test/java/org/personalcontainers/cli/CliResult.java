package org.personalcontainers.cli;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliEnvironment;
import org.personalcontainers.cli.command.ExitCode;

/** The exit code and output of a pcctl command that ran in this process. */
public record CliResult(ExitCode code, String out, String err) {
  /** The variable that holds the input for hidden prompts. */
  static final String HIDDEN = "hidden";

  /** The variable that holds the terminal height. */
  static final String HEIGHT = "height";

  static CliResult run(String... args) {
    return runWithInput("", args);
  }

  static CliResult runWithInput(String input, String... args) {
    return runIn(new FakeEnvironment(Map.of(), CliEnvironment.OutputKind.PIPE), input, args);
  }

  /** An environment that the test controls. */
  public record FakeEnvironment(Map<String, String> variables, CliEnvironment.OutputKind outputKind)
      implements CliEnvironment {
    @Override
    public Optional<String> variable(String name) {
      return Optional.ofNullable(variables.get(name));
    }

    @Override
    public OptionalInt terminalHeight() {
      return variable(HEIGHT).stream().mapToInt(Integer::parseInt).findFirst();
    }

    @Override
    public boolean isInputTerminal() {
      return outputKind == CliEnvironment.OutputKind.TERMINAL;
    }

    @Override
    public int timeoutFactor() {
      return variable("TEST_TIMEOUT_FACTOR").map(Integer::parseInt).orElse(1);
    }

    /** Returns the value of the test variable. */
    @Override
    public Optional<String> readHidden(String prompt) {
      return Optional.ofNullable(variables.get(HIDDEN));
    }
  }

  static CliResult runIn(CliEnvironment environment, String input, String... args) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    CliConsole console =
        new CliConsole(
            new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
            new PrintStream(out, true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8),
            environment);
    ExitCode code = Main.run(List.of(args), console);
    return new CliResult(
        code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
  }
}
