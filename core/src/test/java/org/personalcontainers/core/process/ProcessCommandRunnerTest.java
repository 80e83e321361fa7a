package org.personalcontainers.core.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that commands always terminate, and that output is complete or absent. */
class ProcessCommandRunnerTest {
  /**
   * The duration includes the PID, so that concurrent test runs do not match each other's process.
   */
  private static final String SLEEPER = "sleep 600." + ProcessHandle.current().pid();

  private final CommandRunner runner = new ProcessCommandRunner(List.of());

  private CommandRunner.Result run(Duration timeout, String... arguments) {
    return assertTimeoutPreemptively(
        Duration.ofSeconds(30), () -> runner.run(timeout, List.of(arguments)));
  }

  @Test
  void separatesStdoutStderrAndExitCode() {
    assertEquals(
        new CommandRunner.Exited(7, "out C\n", "err\n"),
        run(Duration.ofSeconds(20), "sh", "-c", "echo out $LC_ALL; echo err >&2; exit 7"));
  }

  @Test
  void providesEmptyInput() {
    assertEquals(new CommandRunner.Exited(0, "", ""), run(Duration.ofSeconds(20), "cat"));
  }

  @Test
  void readsOutputThatStaysOpenAfterExit() {
    assertEquals(
        new CommandRunner.Exited(0, "here\n", ""),
        new ProcessCommandRunner(List.of(), Duration.ofMinutes(1))
            .run(Duration.ofSeconds(20), List.of("sh", "-c", "sleep 1 & echo here")));
  }

  @Test
  void killsProcessTreeOnTimeout() {
    CommandRunner.Result outcome =
        run(Duration.ofMillis(500), "sh", "-c", "while :; do " + SLEEPER + "; done");
    String reason = assertInstanceOf(CommandRunner.Aborted.class, outcome).reason();
    assertTrue(reason.contains("timed out after"), reason);
    long deadline = System.nanoTime() + Duration.ofSeconds(30).toNanos();
    while (ProcessHandle.allProcesses().anyMatch(ProcessCommandRunnerTest::isSleeper)) {
      assertTrue(System.nanoTime() < deadline, SLEEPER + " still runs");
    }
  }

  private static boolean isSleeper(ProcessHandle process) {
    return process.info().commandLine().filter(line -> line.endsWith(SLEEPER)).isPresent();
  }

  @Test
  void abortsOnExcessiveOutput() {
    CommandRunner.Result outcome =
        run(Duration.ofSeconds(5), "sh", "-c", "exec head -c 9000000 /dev/zero");
    assertInstanceOf(CommandRunner.Aborted.class, outcome);
  }

  @Test
  void doesNotWaitForDetachedChild() {
    assertTimeoutPreemptively(
        Duration.ofSeconds(20),
        () ->
            new ProcessCommandRunner(List.of(), Duration.ofMillis(100))
                .run(Duration.ofSeconds(60), List.of("sh", "-c", "setsid sleep 120 & echo gone")));
  }

  @Test
  void reportsMissingExecutableAsNotStarted() {
    CommandRunner.Result outcome = run(Duration.ofSeconds(5), "/no/such/program", "--xml");
    String reason = assertInstanceOf(CommandRunner.NotStarted.class, outcome).reason();
    assertTrue(reason.contains("/no/such/program"), reason);
  }

  /** A child process holds the pipes open. Either the full output or a failure is acceptable. */
  @Test
  void neverReturnsIncompleteOutput() {
    CommandRunner.Result result =
        new ProcessCommandRunner(List.of(), Duration.ofMillis(1))
            .run(Duration.ofSeconds(30), List.of("sh", "-c", "sleep 3 & echo here"));
    assertTrue(
        result instanceof CommandRunner.Failed
            || result.equals(new CommandRunner.Exited(0, "here\n", "")),
        result::toString);
  }

  /**
   * The input is larger than the pipe buffer. In the second script, a background process keeps
   * stdin open.
   */
  @ParameterizedTest
  @ValueSource(strings = {"exec sleep 60", "exec 3<&0; (sleep 60 &); sleep 60"})
  void timesOutWhenInputIsNotRead(String script) {
    CommandRunner.Result result =
        assertTimeoutPreemptively(
            Duration.ofSeconds(30),
            () ->
                new ProcessCommandRunner(List.of())
                    .run(Duration.ofSeconds(1), List.of("sh", "-c", script), "x".repeat(1 << 20)));
    assertInstanceOf(CommandRunner.Failed.class, result);
  }
}
