package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.monitoring.health.GoldenWording.assertWording;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.cli.command.ExitCode;

class ClusterStatusTest {
  @TempDir Path directory;

  @Test
  void showsDeadNodeOnceAndFailsInEveryFormat() throws Exception {
    try (CliFixture fixture = CliFixture.of("node-off", directory)) {
      String status = fixture.run("cluster", "status").out();
      assertTrue(status.contains("Health:   DEGRADED\n"), status);
      assertTrue(status.contains("pi3   192.168.1.13  manager  Unreachable  active"), status);
      assertWording(status.substring(status.indexOf("warning: NODE_UNREACHABLE: ")));
      for (String format : List.of("table", "json", "yaml")) {
        assertEquals(ExitCode.FAILURE, fixture.run("cluster", "status", "--output", format).code());
      }
    }
  }

  @Test
  void adviceDoesNotAffectTheExitCode() throws Exception {
    try (CliFixture fixture = CliFixture.of("unmanaged-stack", directory)) {
      CliResult status = fixture.run("cluster", "status");
      assertTrue(status.out().contains("\ninfo: CONFIGURATION_NOTICE: "), status.out());
      assertEquals(ExitCode.SUCCESS, status.code());
    }
  }
}
