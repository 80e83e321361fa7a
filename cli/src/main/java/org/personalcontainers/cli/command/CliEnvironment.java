package org.personalcontainers.cli.command;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Scanner;

/** The environment variables and terminal of the process. */
public interface CliEnvironment {
  /** Returns an environment variable. An empty value counts as unset. */
  Optional<String> variable(String name);

  OutputKind outputKind();

  /**
   * Returns the number of lines of the terminal, or empty if it is unknown. The value can change at
   * any time.
   */
  OptionalInt terminalHeight();

  /** Returns true if standard input is a terminal, regardless of where the output goes. */
  boolean isInputTerminal();

  /** Blocks to read a line without echo. Returns empty if there is no terminal. */
  Optional<String> readHidden(String prompt);

  /** Returns the factor by which a command extends its timeouts, because this machine is slow. */
  int timeoutFactor();

  /** Where standard output goes. */
  enum OutputKind {
    /** An interactive terminal. */
    TERMINAL,
    /** A pipe or a file. */
    PIPE
  }

  /**
   * Returns the environment of this process. It is queried lazily, because most commands do not
   * need it.
   */
  static CliEnvironment ofProcess() {
    return new SystemEnvironment();
  }

  /** The environment of the running process. */
  final class SystemEnvironment implements CliEnvironment {
    /** Several times what pcctl needs to parse its arguments on ordinary hardware. */
    private static final long NORMAL_START_NANOS = 500_000_000;

    private static final int MAX_TIMEOUT_FACTOR = 8;

    private final long createdNanos = System.nanoTime();
    private int timeoutFactor;

    private SystemEnvironment() {}

    /**
     * The first call measures the start of pcctl. A machine on which that is slow also has a slow
     * agent and a slow manager.
     */
    @Override
    public synchronized int timeoutFactor() {
      if (timeoutFactor == 0) {
        long startNanos = System.nanoTime() - createdNanos;
        timeoutFactor = Math.clamp(startNanos / NORMAL_START_NANOS, 1, MAX_TIMEOUT_FACTOR);
      }
      return timeoutFactor;
    }

    @Override
    public Optional<String> variable(String name) {
      return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isEmpty());
    }

    /** In Java 25, System.console() again returns null if there is no terminal. */
    @Override
    @SuppressWarnings("SystemConsoleNull")
    public OutputKind outputKind() {
      java.io.Console console = System.console();
      return console != null && console.isTerminal() ? OutputKind.TERMINAL : OutputKind.PIPE;
    }

    /**
     * Java has no API for the terminal size. A terminal without a configured size reports 0 lines.
     */
    @Override
    public OptionalInt terminalHeight() {
      ProcessBuilder stty =
          new ProcessBuilder("stty", "size")
              .redirectInput(Redirect.INHERIT)
              .redirectError(Redirect.DISCARD);
      try (Scanner size = new Scanner(stty.start().getInputStream(), StandardCharsets.US_ASCII)) {
        int lines = size.hasNextInt() ? size.nextInt() : 0;
        return lines > 0 ? OptionalInt.of(lines) : OptionalInt.empty();
      } catch (IOException e) {
        return OptionalInt.empty();
      }
    }

    /** Checks whether standard input resolves to a terminal device. */
    @Override
    public boolean isInputTerminal() {
      try {
        Path input = Path.of("/proc/self/fd/0").toRealPath();
        return input.startsWith("/dev/pts") || input.toString().startsWith("/dev/tty");
      } catch (IOException e) {
        return false;
      }
    }

    @Override
    @SuppressWarnings("SystemConsoleNull")
    public Optional<String> readHidden(String prompt) {
      java.io.Console console = System.console();
      return console == null
          ? Optional.empty()
          : Optional.ofNullable(console.readPassword("%s", prompt)).map(String::valueOf);
    }
  }
}
