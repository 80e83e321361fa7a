package org.personalcontainers.agent.docker.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.docker.DockerEngine;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmMembership.Inactive;
import org.personalcontainers.core.status.SwarmMembership.RolledBack;
import org.personalcontainers.core.status.SwarmNodeId;

/** The certificates come from a real swarm, and the panic line from a real daemon. */
class SwarmRaftPanicDetectorTest {
  private static final String PANIC_LINE =
      "time=\"2026-11-29T22:09:53.705036327Z\" level=panic msg=\"tocommit(169) is out of range"
          + " [lastIndex(168)]. Was the raft log corrupted, truncated, or lost?\" module=raft";
  private static final Fact<SwarmMembership> UNKNOWN = Fact.unknown("EOF");

  @TempDir Path root;
  private final List<List<String>> commands = new ArrayList<>();

  private SwarmRaftPanicDetector detector(int exitCode, String output) {
    return new SwarmRaftPanicDetector(
        root,
        (timeout, argv, input) -> {
          commands.add(argv);
          return new CommandRunner.Exited(exitCode, output, "");
        });
  }

  private void installCertificate(String certificate) throws IOException {
    Path file = root.resolve("var/lib/docker/swarm/certificates/swarm-node.crt");
    Files.createDirectories(file.getParent());
    try (InputStream resource =
        Objects.requireNonNull(DockerEngine.class.getResourceAsStream(certificate))) {
      Files.copy(resource, file);
    }
  }

  @Test
  void detectsManagerWithTruncatedRaftLog() throws IOException {
    installCertificate("manager.crt");
    String twice = PANIC_LINE.replace("169", "170") + "\n" + PANIC_LINE + "\n";
    SwarmNodeId self = SwarmNodeCertificate.inDefaultDataRoot(root).nodeId().orElseThrow();
    assertEquals(
        Fact.known(new RolledBack(self, PANIC_LINE)), detector(0, twice).orDetectPanic(UNKNOWN));
  }

  @Test
  void staysUnknownWithoutPanic() throws IOException {
    installCertificate("manager.crt");
    assertEquals(UNKNOWN, detector(1, "").orDetectPanic(UNKNOWN));
    assertEquals(UNKNOWN, detector(0, "\n").orDetectPanic(UNKNOWN));
  }

  @Test
  void ignoresPanicOnWorker() throws IOException {
    installCertificate("worker.crt");
    assertEquals(UNKNOWN, detector(0, PANIC_LINE).orDetectPanic(UNKNOWN));
  }

  @Test
  void ignoresPanicOutsideSwarm() {
    assertEquals(UNKNOWN, detector(0, PANIC_LINE).orDetectPanic(UNKNOWN));
  }

  @Test
  void skipsJournalWhenDaemonResponds() throws IOException {
    installCertificate("manager.crt");
    Fact<SwarmMembership> inactive = Fact.known(new Inactive());
    assertEquals(inactive, detector(0, PANIC_LINE).orDetectPanic(inactive));
    assertTrue(commands.isEmpty(), commands.toString());
  }
}
