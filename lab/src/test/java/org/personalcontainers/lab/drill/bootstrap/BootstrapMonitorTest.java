package org.personalcontainers.lab.drill.bootstrap;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * No manager responds in these tests. The monitor only sees that the joining manager has started.
 */
class BootstrapMonitorTest {
  private static final Duration SHORT_WAIT = Duration.ofMillis(200);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @TempDir private Path directory;

  @Test
  void joinStartsWhenManagerSocketAppears() throws IOException {
    try (BootstrapMonitor monitor = watchFor(BootstrapFaultPoint.Phase.DURING)) {
      assertFalse(monitor.awaitFaultPoint(SHORT_WAIT));
      Files.createFile(joiningSocket());
      assertTrue(monitor.awaitFaultPoint(TIMEOUT));
    }
  }

  @Test
  void startedJoinIsNotComplete() throws IOException {
    Files.createFile(joiningSocket());
    try (BootstrapMonitor monitor = watchFor(BootstrapFaultPoint.Phase.AFTER)) {
      assertFalse(monitor.awaitFaultPoint(SHORT_WAIT));
    }
  }

  private BootstrapMonitor watchFor(BootstrapFaultPoint.Phase phase) {
    BootstrapFaultPoint join =
        new BootstrapFaultPoint(
            "pi2: manager joined the Raft group", phase, BootstrapFaultPoint.StepOwner.THIS_NODE);
    return BootstrapMonitor.watchFor(join, directory.resolve("bootstrap.sock"), joiningSocket());
  }

  private Path joiningSocket() {
    return directory.resolve("joining.sock");
  }
}
