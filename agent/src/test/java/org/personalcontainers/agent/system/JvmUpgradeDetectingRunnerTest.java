package org.personalcontainers.agent.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.process.CommandRunner;

/** A package upgrade can replace the JVM long before the agent is restarted. */
class JvmUpgradeDetectingRunnerTest {
  private static final CommandRunner.Result SUCCESS = new CommandRunner.Exited(0, "", "");
  private static final CommandRunner.Result FAILURE = new CommandRunner.Aborted("cannot run nft");

  @TempDir Path home;

  /**
   * Returns how often a restart was requested.
   *
   * @param probeResult the result of the no-op probe command
   */
  private int restartsAfter(
      CommandRunner.Result result, CommandRunner.Result probeResult, String executable)
      throws IOException {
    Path link = Files.createSymbolicLink(home.resolve("exe"), Path.of(executable));
    AtomicInteger restarts = new AtomicInteger();
    CommandRunner delegate = (_, argv, _) -> argv.equals(List.of("true")) ? probeResult : result;
    CommandRunner detector =
        new JvmUpgradeDetectingRunner(delegate, link, restarts::incrementAndGet);
    assertEquals(result, detector.run(Duration.ofSeconds(1), List.of("nft")));
    Files.delete(link);
    return restarts.get();
  }

  @Test
  void restartsWhenReplacedJvmCannotStartProcesses() throws IOException {
    assertEquals(1, restartsAfter(FAILURE, FAILURE, "/usr/lib/jvm/java-25/bin/java (deleted)"));
  }

  /** A restart would not help. */
  @Test
  void keepsRunningUnlessReplacedAndFailing() throws IOException {
    assertEquals(0, restartsAfter(FAILURE, FAILURE, "/usr/lib/jvm/java-25/bin/java"));
    assertEquals(0, restartsAfter(SUCCESS, SUCCESS, "/usr/lib/jvm/java-25/bin/java (deleted)"));
  }

  /** A command can hang on a dead mount, on all nodes at once. */
  @Test
  void keepsRunningWhileProbeSucceeds() throws IOException {
    assertEquals(0, restartsAfter(FAILURE, SUCCESS, "/usr/lib/jvm/java-25/bin/java (deleted)"));
  }
}
