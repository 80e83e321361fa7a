package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.cli.command.CliEnvironment;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.cluster.BootstrapMessages;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.http.ServerResponse;

/** Tests the creation of a join key before a cluster exists. */
final class FirstKeyTest {
  @TempDir Path directory;

  private CliResult run(String line) {
    Map<String, String> variables =
        Map.of(
            "PCCTL_RUN", directory.toString(),
            "PCCTL_UNITS", directory.toString(),
            "HOME", directory.toString());
    return CliResult.runIn(
        new CliResult.FakeEnvironment(variables, CliEnvironment.OutputKind.PIPE),
        "",
        line.split(" ", -1));
  }

  @ParameterizedTest
  @ValueSource(strings = {" --open", " --ttl 30m", " --uses 2", " --ttl 7d --uses 1"})
  void rejectsLimitsAndSuggestsBootstrapCommand(String limits) {
    CliResult result = run("cluster key" + limits);
    assertEquals(ExitCode.INVALID_INPUT, result.code());
    assertEquals("", result.out());
    assertTrue(result.err().contains("pcctl cluster bootstrap" + limits + "\n"), result.err());
  }

  /** The key would never expire despite the lifetime option. */
  @ParameterizedTest
  @ValueSource(strings = {"cluster key", "cluster bootstrap"})
  void rejectsOpenKeyWithTtl(String command) {
    CliResult result = run(command + " --open --ttl 7d");
    assertEquals(ExitCode.INVALID_INPUT, result.code(), result.err());
    assertTrue(result.err().contains("omit --open"), result.err());
  }

  @Test
  void newClusterOptionCreatesNoKeyInExistingCluster() throws IOException {
    try (CliFixture _ = CliFixture.of("nothing-to-do", directory)) {
      CliResult before = run("cluster key ls");
      CliResult result = run("cluster key --new-cluster");
      assertTrue(result.out().contains("for a new cluster"), result.toString());
      assertEquals(before, run("cluster key ls"));
    }
  }

  private CliResult runWithAgent(Optional<String> obstacle) throws IOException {
    BootstrapMessages.Candidates candidates =
        new BootstrapMessages.Candidates(
            Optional.of(new ClusterName("home")),
            new NodeName("pi4"),
            new IpAddress("192.0.2.14"),
            obstacle,
            List.of(),
            Optional.empty());
    ServerResponse response =
        ServerResponse.json(JsonCodec.of(BootstrapMessages.Candidates.class).write(candidates));
    try (CliFixture _ = CliFixture.of(_ -> response, "agent.sock", directory)) {
      return run("cluster key");
    }
  }

  @Test
  void memberWithoutManagerCreatesNoFirstKey() throws IOException {
    CliResult member = runWithAgent(Optional.of("it belongs to home (c1)"));
    assertEquals(ExitCode.UNREACHABLE, member.code());
    assertEquals("", member.out());
    assertTrue(
        member.err().startsWith("error: this node has an agent but no manager"), member.err());
    CliResult unjoined = runWithAgent(Optional.empty());
    assertEquals(ExitCode.SUCCESS, unjoined.code(), unjoined.err());
    assertTrue(unjoined.out().contains("pc-"), unjoined.out());
  }
}
