package org.personalcontainers.agent.docker.swarm;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.docker.FakeDockerDaemon;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.IpAddress;

class SwarmQuorumRecoveryTest {
  private static final String INIT = "POST /swarm/init";

  @TempDir Path directory;

  @Test
  void forcesNewClusterWithoutLeader() throws IOException {
    assertTrue(isForced(500, "{\"message\":\"rpc error: The swarm does not have a leader.\"}"));
  }

  @Test
  void doesNotForceSwarmThatHasLeader() throws IOException {
    assertFalse(isForced(200, "{}"));
  }

  @Test
  void doesNotForceAfterAnotherError() throws IOException {
    assertFalse(isForced(500, "{\"message\":\"context deadline exceeded\"}"));
  }

  private boolean isForced(int status, String swarm) throws IOException {
    try (FakeDockerDaemon daemon = new FakeDockerDaemon(directory.resolve("docker.sock"))) {
      daemon.stub("GET /swarm", status, swarm);
      daemon.stub(INIT, 200, "\"node\"");
      daemon
          .docker(directory, (_, _, _) -> new CommandRunner.Aborted("no commands are expected"))
          .forceNewCluster(new IpAddress("192.168.1.12"));
      return daemon.requests().stream().anyMatch(request -> request.startsWith(INIT));
    }
  }
}
