package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.step.Fence;

/** Tests recovery after the only manager was restored from an old disk image. */
class ClusterRecoverTest {
  @TempDir private Path directory = Path.of("");

  @Test
  void managerWithOldDataRequiresConfirmedRecovery() throws IOException {
    try (CliFixture fixture = CliFixture.of("nothing-to-do", directory)) {
      CliResult unnecessary = fixture.run("cluster", "recover", "--yes");
      assertEquals(ExitCode.FAILURE, unnecessary.code());
      assertTrue(unnecessary.err().contains("nothing to recover"), unnecessary.err());
      fixture.apiFixture().cluster().supersede(new Fence(1, 3, 7));
      CliResult status = fixture.run("cluster", "status");
      assertEquals(ExitCode.FAILURE, status.code());
      assertTrue(
          status.err().contains("at revision 1, but the nodes have seen revision 7"), status.err());
      assertTrue(status.err().contains("pcctl cluster recover"), status.err());
      assertEquals(ExitCode.SUCCESS, fixture.run("cluster", "recover", "--dry-run").code());
      assertEquals(ExitCode.FAILURE, fixture.run("cluster", "status").code());
      assertEquals(ExitCode.FAILURE, fixture.atTerminal("no\n", "cluster", "recover").code());
      CliResult recovered = fixture.atTerminal("yes\n", "cluster", "recover");
      assertEquals(ExitCode.SUCCESS, recovered.code(), recovered.err());
      assertTrue(recovered.out().endsWith("home: converged\n"), recovered.out());
    }
  }

  @Test
  void printsRecoveryAsJson() throws IOException {
    try (CliFixture fixture = CliFixture.of("nothing-to-do", directory)) {
      fixture.apiFixture().cluster().supersede(new Fence(1, 3, 7));
      CliResult recovered = fixture.run("cluster", "recover", "--yes", "--output", "json");
      assertEquals(ExitCode.SUCCESS, recovered.code(), recovered.err());
      assertTrue(recovered.out().contains("\"highestSeenRevision\": 7"), recovered.out());
    }
  }

  @Test
  void statusNamesDamagedLogAsCause() throws IOException {
    try (CliFixture fixture = CliFixture.of("nothing-to-do", directory)) {
      fixture.apiFixture().cluster().supersede(new Fence(1, 3, 7));
      fixture.apiFixture().cluster().damageLog();

      String output = fixture.run("cluster", "status").toString();

      assertTrue(output.contains("RAFT_LOG_DAMAGED") && output.contains("raft/damaged"), output);
    }
  }
}
