package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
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
      assertTrue(
          status.endsWith(
              """
              pi3   192.168.1.13  manager  Unreachable  active        -    -

              warning: NODE_UNREACHABLE: Node pi3 does not respond: connection refused. (node/pi3, for 1s)
                Check its power and network. If it is gone for good, run: pcctl node replace pi3
              """),
          status);
      for (String format : List.of("table", "json", "yaml")) {
        assertEquals(ExitCode.FAILURE, fixture.run("cluster", "status", "--output", format).code());
      }
    }
  }

  @Test
  void adviceDoesNotAffectTheExitCode() throws Exception {
    try (CliFixture fixture = CliFixture.of("unmanaged-stack", directory)) {
      CliResult status = fixture.run("cluster", "status");
      assertTrue(status.out().contains("\ninfo: CONFIGURATION_NOTICE: Stack blog"), status.out());
      assertEquals(ExitCode.SUCCESS, status.code());
    }
  }
}
