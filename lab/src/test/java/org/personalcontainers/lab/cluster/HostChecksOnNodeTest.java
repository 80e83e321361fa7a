package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Runs the host checks on a node that has no cluster yet. */
@RealNodes(1)
class HostChecksOnNodeTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final String PROBLEM =
      "docker-config on pi1: Docker cannot run in swarm mode with \"live-restore\": true.";

  @Test
  void liveRestoreBlocksBootstrapUntilDockerRestartsWithoutIt(RealLab lab) {
    RealNode pi1 = lab.node("pi1");
    new LabBootstrapper(lab).writeJoinFiles();
    assertCommand(pi1, "doctor", 0, "This node is not in a cluster yet");

    pi1.shell("mkdir -p /etc/docker && echo '{\"live-restore\": true}' > /etc/docker/daemon.json");
    pi1.outputWithin(TIMEOUT, "systemctl", "restart", "docker");
    assertCommand(pi1, "bootstrap --yes", 1, "error: " + PROBLEM);

    pi1.shell("echo '{}' > /etc/docker/daemon.json");
    assertCommand(pi1, "doctor", 1, "failed: " + PROBLEM);

    pi1.outputWithin(TIMEOUT, "systemctl", "restart", "docker");
    assertCommand(pi1, "bootstrap --yes", 0, "home: converged");
    assertCommand(pi1, "bootstrap --yes", 0, "already exists");
    assertCommand(pi1, "doctor", 0, "A file in /opt/docker can be written and read.");
  }

  private static void assertCommand(RealNode node, String command, int exitCode, String text) {
    CommandResult result =
        node.runWithin(TIMEOUT, "sh", "-c", "pcctl cluster " + command + " 2>&1");
    System.out.println(result.out());
    assertEquals(exitCode, result.exitCode(), result.toString());
    assertTrue(result.out().contains(text), result.toString());
  }
}
