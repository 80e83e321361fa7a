package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.identity.KeyFingerprint;

/** Tests the commands for unreachable nodes, pending nodes and join keys. */
final class AdmissionAndKeysTest {
  @TempDir Path directory;
  private CliFixture fixture;

  @BeforeEach
  void open() throws IOException {
    fixture = CliFixture.of("nothing-to-do", directory);
  }

  @AfterEach
  void close() throws IOException {
    fixture.close();
  }

  @Test
  void showsUnreachableNodeWithReason() {
    fixture
        .apiFixture()
        .cluster()
        .observe(
            new NodeName("pi2"), new Observation.Unreachable("no route", Duration.ofSeconds(9)));
    String nodes = fixture.run("node", "ls").out();
    assertTrue(nodes.contains("Unreachable: no route"), nodes);
    assertTrue(nodes.contains("the join key has expired"), nodes);
  }

  @Test
  void admitsPendingNodeAfterShowingFingerprint() {
    CliResult result = fixture.atTerminal("y\n", "node", "admit", "pi9");
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertTrue(result.out().contains("key " + "ab".repeat(32)), result.out());
    assertEquals("Admit this node to cluster home? [y/N] ", result.err());
    assertEquals(List.of(new NodeName("pi9")), fixture.apiFixture().admitted());
    assertEquals(List.of(new KeyFingerprint("ab".repeat(32))), fixture.apiFixture().confirmed());
    assertEquals(ExitCode.INVALID_INPUT, fixture.run("node", "admit", "pi8", "--yes").code());
  }

  @Test
  void admitWatchesUnlessNoWaitIsSet() {
    CliResult watched = fixture.run("node", "admit", "pi9", "--yes");
    assertEquals(ExitCode.SUCCESS, watched.code(), watched.err());
    assertTrue(watched.out().endsWith("home: converged\n"), watched.out());
    CliResult noWait = fixture.run("node", "admit", "pi9", "--yes", "--no-wait");
    assertEquals(ExitCode.SUCCESS, noWait.code(), noWait.err());
    assertTrue(noWait.out().endsWith("\npi9 admitted\n"), noWait.out());
  }

  @Test
  void admitPrintsNodeAsJson() {
    CliResult result = fixture.run("node", "admit", "pi9", "--yes", "--output", "json");
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertTrue(result.out().startsWith("{\n  \"name\": \"pi9\",\n"), result.out());
    assertTrue(result.err().contains("key " + "ab".repeat(32)), result.err());
    CliResult dryRun = fixture.run("node", "admit", "pi9", "--dry-run", "--output", "json");
    assertEquals(result.out(), dryRun.out());
    assertEquals(1, fixture.apiFixture().admitted().size());
  }

  /** Only the prompt is tested, because the fixture has no node that could be replaced. */
  @Test
  void replacePromptNamesCluster() {
    CliResult result = fixture.atTerminal("n\n", "node", "replace", "pi9");
    assertEquals(ExitCode.FAILURE, result.code());
    assertTrue(result.err().startsWith("Replace the node in cluster home with"), result.err());
  }

  @Test
  void revokePromptNamesClusterAndPrintsKeyAsJson() {
    String[] args = {"cluster", "key", "revoke", "4f7a09c1deadbeef", "--output", "json"};
    CliResult result = fixture.atTerminal("y\n", args);
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertEquals("Revoke key 4f7a09c1deadbeef of cluster home? [y/N] ", result.err());
    assertTrue(result.out().startsWith("{\n  \"id\": \"4f7a09c1deadbeef\""), result.out());
    assertTrue(result.out().contains("\"state\": \"revoked\""), result.out());
    assertEquals(
        ExitCode.INVALID_INPUT, fixture.run("cluster", "key", "revoke", "none", "--yes").code());
  }

  @Test
  void dryRunChangesNothing() {
    String before = fixture.run("cluster", "key", "ls").out();
    CliResult created = fixture.run("cluster", "key", "--uses", "2", "--ttl", "30m", "--dry-run");
    assertEquals(ExitCode.SUCCESS, created.code(), created.err());
    assertEquals(
        "key     would be created and shown once\nlimits  uses left: 2, expires in 30m\n",
        created.out());
    CliResult revoked = fixture.run("cluster", "key", "revoke", "4f7a09c1deadbeef", "--dry-run");
    assertEquals("Key 4f7a09c1deadbeef would be revoked.\n", revoked.out());
    assertEquals(before, fixture.run("cluster", "key", "ls").out());
    assertEquals(0, fixture.apiFixture().revoked().size());
  }

  @Test
  void warnsAboutOpenKey() {
    CliResult open = fixture.run("cluster", "key", "--open", "--output", "json");
    assertEquals(ExitCode.SUCCESS, open.code(), open.err());
    assertTrue(
        open.err().contains("any machine that joins with it can become a manager"), open.err());
    assertTrue(open.out().startsWith("{"), open.out());
    assertEquals("", fixture.run("cluster", "key", "--ttl", "30m").err());
  }

  @Test
  void revokesKey() {
    CliResult result = fixture.run("cluster", "key", "revoke", "4f7a09c1deadbeef", "--yes");
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertEquals(1, fixture.apiFixture().revoked().size());
  }
}
