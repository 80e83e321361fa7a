package org.personalcontainers.agent.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.personalcontainers.core.process.CommandRunner;

/**
 * A command runner that detects that the JVM was upgraded on disk. The running JVM can then no
 * longer start processes, and the agent must restart.
 */
public final class JvmUpgradeDetectingRunner implements CommandRunner {
  private static final Path SELF_EXE = Path.of("/proc/self/exe");

  /** Enough for a no-op command on a busy node. */
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);

  private final CommandRunner delegate;
  private final Path executableLink;
  private final Runnable onReplaced;

  /**
   * Creates a detector.
   *
   * @param onReplaced called when this process can no longer start processes
   */
  public JvmUpgradeDetectingRunner(CommandRunner delegate, Runnable onReplaced) {
    this(delegate, SELF_EXE, onReplaced);
  }

  /**
   * Creates a detector with a custom link, for tests.
   *
   * @param executableLink a symlink to this process's executable
   */
  JvmUpgradeDetectingRunner(CommandRunner delegate, Path executableLink, Runnable onReplaced) {
    this.delegate = delegate;
    this.executableLink = executableLink;
    this.onReplaced = onReplaced;
  }

  @Override
  public Result run(Duration timeout, List<String> argv, String input) {
    Result result = delegate.run(timeout, argv, input);
    if (result instanceof Failed) {
      checkExecutable();
    }
    return result;
  }

  /** Synchronized, so that only the first thread logs the replacement and exits the process. */
  private synchronized void checkExecutable() {
    if (isReplaced() && !canStartProcesses()) {
      onReplaced.run();
    }
  }

  /** The kernel appends this suffix if the executable was deleted or replaced. */
  private boolean isReplaced() {
    try {
      return Files.readSymbolicLink(executableLink).toString().endsWith(" (deleted)");
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Confirms the problem. The same JVM version may have been reinstalled, and the failed command
   * may have hung on a dead mount.
   */
  private boolean canStartProcesses() {
    return delegate.run(PROBE_TIMEOUT, List.of("true")) instanceof Exited;
  }
}
