package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.manager.control.state.FakeClusterAccess;

/** Tests that the status explains why a cluster makes no progress. */
final class StuckStepStatusTest {
  @TempDir Path directory;

  @Test
  void stuckStepRequiresManualAction() throws Exception {
    try (CliFixture fixture = CliFixture.of("mount-dead", directory)) {
      FakeClusterAccess cluster = fixture.apiFixture().cluster();
      cluster.stopExecutingSteps();
      NodeStep mount = (NodeStep) cluster.lastPass().orElseThrow().plan().steps().getFirst();
      cluster.markStuck(mount, new StepResult.Blocked("not-empty", "Move-the-files"));
      String status = fixture.run("cluster", "status").out();
      assertTrue(status.contains("Manual action required"), status);
      CliResult watched = fixture.run("cluster", "status", "--watch");
      assertEquals(ExitCode.PARTLY_DONE, watched.code(), watched.out());
      assertTrue(watched.err().contains("not-empty"), watched.err());
      assertEquals(
          1, watched.err().lines().filter(line -> line.contains("Move-the-files")).count());
    }
  }

  @Test
  void showsRetriedStepWithReason() throws Exception {
    try (CliFixture fixture = CliFixture.of("mount-dead", directory)) {
      FakeClusterAccess cluster = fixture.apiFixture().cluster();
      NodeStep mount = (NodeStep) cluster.lastPass().orElseThrow().plan().steps().getFirst();
      cluster.markDelayed(mount, new StepResult.Retry("no-brick"));
      String status = fixture.run("cluster", "status").out();
      assertTrue(status.contains("State:    Retrying\n"), status);
      assertTrue(status.contains("no-brick"), status);
    }
  }
}
