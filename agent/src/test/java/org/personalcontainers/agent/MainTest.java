package org.personalcontainers.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.process.CommandRunner;

class MainTest {
  private final Deque<CommandRunner.Result> results =
      new ArrayDeque<>(
          List.of(
              new CommandRunner.Aborted("systemd-notify timed out"),
              new CommandRunner.Exited(0, "", ""),
              new CommandRunner.Exited(0, "", "")));

  /** systemd kills an agent that never reports readiness. */
  @Test
  void retriesReadinessNotificationUntilItSucceeds() {
    Main.notifyReady((_, _, _) -> results.pop());
    assertEquals(1, results.size());
  }
}
