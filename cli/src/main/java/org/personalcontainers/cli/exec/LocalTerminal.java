package org.personalcontainers.cli.exec;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.core.api.workload.ExecInput;

/**
 * The terminal on standard input, in raw mode. Java has no API for this, and a terminal library
 * would slow down the start of pcctl, so this class runs stty.
 */
final class LocalTerminal implements AutoCloseable {
  private final String settings;

  private LocalTerminal(String settings) {
    this.settings = settings;
  }

  /** Passes every key to the reader, including Ctrl-C, until the result is closed. */
  static LocalTerminal enterRawMode() {
    LocalTerminal terminal = new LocalTerminal(stty("-g").orElseThrow(LocalTerminal::failure));
    // The hook runs only if a signal ends pcctl, because a normal exit halts the JVM.
    Runtime.getRuntime().addShutdownHook(new Thread(terminal::close));
    var _ = stty("raw", "-echo", "-iexten").orElseThrow(LocalTerminal::failure);
    return terminal;
  }

  private static CliException failure() {
    return CliException.failed(
        "cannot switch the terminal to raw mode\nCheck that stty is installed, or omit -t.");
  }

  /** Returns empty for a terminal without a configured size, which reports zeros. */
  static Optional<ExecInput.Resize> size() {
    return stty("size")
        .filter(size -> size.matches("[1-9][0-9]* [1-9][0-9]*"))
        .map(size -> size.split(" ", -1))
        .map(size -> new ExecInput.Resize(Integer.parseInt(size[0]), Integer.parseInt(size[1])));
  }

  private static Optional<String> stty(String... args) {
    List<String> command = Stream.concat(Stream.of("stty"), Stream.of(args)).toList();
    try {
      Process stty =
          new ProcessBuilder(command)
              .redirectInput(Redirect.INHERIT)
              .redirectError(Redirect.DISCARD)
              .start();
      String output = new String(stty.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
      return stty.onExit().join().exitValue() == 0 ? Optional.of(output.strip()) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    var _ = stty(settings);
  }
}
