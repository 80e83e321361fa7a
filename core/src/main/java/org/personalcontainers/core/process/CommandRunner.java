package org.personalcontainers.core.process;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Runs commands in the C locale. Failures are returned as results and not thrown. */
public interface CommandRunner {
  /** The result of running a command. */
  sealed interface Result {}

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
