package org.personalcontainers.core.process;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Runs commands in the C locale. {@link #runChecked} throws if a command fails. Use {@link #run}
 * where a failure is an answer.
 */
public interface CommandRunner {
  /** The result of running a command. */
  sealed interface Result {
    /** Returns whether the command exited with code 0. */
    default boolean succeeded() {
      return output().isPresent();
    }

    /** Returns the standard output if the command succeeded. */
    default Optional<String> output() {
      return this instanceof Exited(int exitCode, String stdout, _) && exitCode == 0
          ? Optional.of(stdout)
          : Optional.empty();
    }

    /** Returns the error output or the reason, unless the command succeeded. */
    default Optional<String> error() {
      return switch (this) {
        case Exited(int exitCode, _, String stderr) ->
            exitCode == 0 ? Optional.empty() : Optional.of(stderr.strip());
        case Failed failed -> Optional.of(failed.reason());
      };
    }

    /** Returns the standard output, or throws with only the error output as the message. */
    default String orThrow() throws IOException {
      return output().orElseThrow(() -> new IOException(error().orElseThrow().replace('\n', ' ')));
    }

    /**
     * Returns the standard output, or throws with the exit code and the error output.
     *
     * @param command how the error names the command
     */
    default String orThrow(String command) throws IOException {
      return switch (this) {
        case Exited(int exitCode, String stdout, _) when exitCode == 0 -> stdout;
        case Exited(int exitCode, _, String stderr) ->
            throw new IOException(
                "%s failed with exit code %d: %s".formatted(command, exitCode, stderr.strip()));
        case Failed failed -> throw new IOException(failed.reason());
      };
    }
  }

  record Exited(int exitCode, String stdout, String stderr) implements Result {}

  /** The command has no exit code. */
  sealed interface Failed extends Result {
    String reason();
  }

  /**
   * The command timed out or was interrupted, or its output could not be read completely. Its
   * effect is unknown.
   */
  record Aborted(String reason) implements Failed {}

  /** The command never ran. */
  record NotStarted(String reason) implements Failed {}

  /**
   * Runs the command with the given stdin. Blocks until it exits or times out, plus a few seconds
   * if one of its children keeps the output open.
   */
  Result run(Duration timeout, List<String> argv, String input);

  default Result run(Duration timeout, List<String> argv) {
    return run(timeout, argv, "");
  }

  /** Runs the command and returns its output. If it fails, the error has all its arguments. */
  default String runChecked(Duration timeout, List<String> argv, String input) throws IOException {
    return run(timeout, argv, input).orThrow(String.join(" ", argv));
  }

  default String runChecked(Duration timeout, List<String> argv) throws IOException {
    return runChecked(timeout, argv, "");
  }

  /**
   * Starts an interactive process. Returns empty if it cannot be started or sessions are not
   * supported.
   */
  default Optional<Session> openSession(List<String> argv) {
    return Optional.empty();
  }

  /** An interactive process that takes one request per line. Not thread-safe. */
  interface Session extends AutoCloseable {
    /**
     * Sends a line and returns the output up to the terminator. Returns empty on timeout or if the
     * process has exited; the session must not be used after that.
     */
    Optional<String> request(String line, String terminator, Duration timeout);

    /** Kills the process without waiting for it. */
    @Override
    void close();
  }
}
