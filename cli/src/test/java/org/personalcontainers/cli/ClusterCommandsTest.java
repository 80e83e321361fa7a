package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.cluster.BootstrapMessages;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.state.FakeClusterAccess;
import org.personalcontainers.manager.store.FollowerProgress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.transport.http.ServerResponse;

/** Tests the commands on a manager node against the real API on a Unix socket. */
final class ClusterCommandsTest {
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

  private void switchScenario(String folder) throws IOException {
    fixture.close();
    fixture = CliFixture.of(folder, directory);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cluster status",
        "cluster plan",
        "cluster show",
        "cluster approvals",
        "cluster history",
        "node ls",
        "node show pi1",
        "network ls",
        "volume ls",
        "volume status",
        "cluster key ls",
        "events",
        "user add anna --role viewer --dry-run",
        "user ls",
        "token ls",
        "cluster key --uses 2"
      })
  void supportsEveryOutputFormat(String command) {
    List<String> args = List.of(command.split(" "));
    for (String format : List.of("table", "json", "yaml")) {
      CliResult result = fixture.run(with(args, "--output", format));
      assertEquals(ExitCode.SUCCESS, result.code(), result.err());
      assertEquals("", result.err());
      assertEquals(format.equals("json"), result.out().startsWith("{"), result.out());
    }
  }

  private static String[] with(List<String> args, String... more) {
    return java.util.stream.Stream.concat(args.stream(), java.util.Arrays.stream(more))
        .toArray(String[]::new);
  }

  @Test
  void statusShowsClusterAndNodes() {
    FakeClusterAccess cluster = fixture.apiFixture().cluster();
    cluster.connect(member("pi2"), new FollowerProgress(0, Duration.ZERO));
    cluster.connect(member("pi3"), new FollowerProgress(0, Duration.ZERO));
    CliResult status = fixture.run("cluster", "status");
    assertEquals(
        """
        Cluster:  home (revision 1)
        Health:   HEALTHY
        State:    Converged
        Leader:   pi1 (quorum 3/3)

        NODE  ADDRESS       ROLE     STATUS  AVAILABILITY  CPU  MEMORY
        pi1   192.168.1.11  manager  Ready   active        0%   1.0/4.0 GiB
        pi2   192.168.1.12  manager  Ready   active        0%   1.0/4.0 GiB
        pi3   192.168.1.13  manager  Ready   active        0%   1.0/4.0 GiB
        """,
        status.out());
    assertEquals(ExitCode.SUCCESS, status.code());
  }

  @Test
  void statusShowsUnreachableManager() {
    FakeClusterAccess cluster = fixture.apiFixture().cluster();
    cluster.connect(member("pi2"), new FollowerProgress(0, Duration.ofMillis(100)));
    cluster.connect(member("pi3"), new FollowerProgress(4, Duration.ofSeconds(40)));
    String status = fixture.run("cluster", "status").out();
    assertTrue(status.contains("Leader:   pi1 (quorum 2/3)\n"), status);
    assertTrue(status.contains("(node/pi3, for 1s, unconfirmed)\n"), status);
  }

  private static MemberId member(String node) {
    return new MemberId(new NodeName(node), "ab".repeat(8));
  }

  @Test
  void planOfConvergedClusterIsEmpty() {
    String json = fixture.run("cluster", "plan", "--output", "json").out();
    assertTrue(json.contains("\"steps\": []"), json);
    assertTrue(json.contains("\"waiting\": []"), json);
  }

  @Test
  void applyShowsPlanConfirmsAndWatches() throws IOException {
    switchScenario("three-fresh-nodes");
    String file = file("# mine\n" + yaml());
    CliResult result = fixture.atTerminal("y\n", "cluster", "apply", "--file", file);
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertTrue(result.out().startsWith("+ # mine\n\nPASS  NODE"), result.out());
    assertEquals("Apply these changes to cluster home? [y/N] ", result.err());
    assertTrue(result.out().contains("Revision 2 saved.\n"), result.out());
    assertTrue(result.out().endsWith("home: converged\n"), result.out());
    assertEquals(
        "No changes: cluster home already has this spec (revision 2)\n",
        fixture.run("cluster", "apply", "--file", file).out());
  }

  @Test
  void applyWithoutTerminalNeedsYes() throws IOException {
    String file = file("# mine\n" + yaml());
    CliResult result = fixture.run("cluster", "apply", "--file", file);
    assertEquals(ExitCode.INVALID_INPUT, result.code());
    assertTrue(result.err().contains("hint: use --yes"), result.err());
    assertEquals(1, fixture.revision());
    assertEquals(ExitCode.SUCCESS, fixture.run("cluster", "apply", "--file", file, "--yes").code());
    assertEquals(2, fixture.revision());
  }

  @Test
  void declinedApplyAndDryRunChangeNothing() throws IOException {
    String file = file("# mine\n" + yaml());
    CliResult declined = fixture.atTerminal("\n", "cluster", "apply", "--file", file);
    assertEquals(ExitCode.FAILURE, declined.code());
    assertTrue(declined.err().endsWith("Nothing was changed.\n"), declined.err());
    CliResult dryRun = fixture.run("cluster", "apply", "--file", file, "--dry-run");
    assertEquals(ExitCode.SUCCESS, dryRun.code(), dryRun.err());
    assertEquals(1, fixture.revision());
  }

  @Test
  void applyListsAllErrorsOfInvalidFile() throws IOException {
    String file = file("clustre: home\nnodes: {pi1: {address: nowhere}}\n");
    CliResult result = fixture.run("cluster", "apply", "--yes", "--file", file);
    assertEquals(ExitCode.INVALID_INPUT, result.code());
    assertTrue(result.err().startsWith("error: " + file + ":1:1: clustre: "), result.err());
    assertTrue(result.err().lines().count() >= 3, result.err());
    assertEquals(1, fixture.revision());
  }

  @Test
  void applyRejectsStaleRevisionAndShowsDiff() throws IOException {
    fixture.run("cluster", "apply", "--yes", "--file", file("# first\n" + yaml()));
    String second = file("# second\n" + yaml());
    CliResult result =
        fixture.run("cluster", "apply", "--yes", "--revision", "1", "--file", second);
    assertEquals(ExitCode.FAILURE, result.code());
    assertTrue(result.err().contains("Changes made in the meantime:\n  + # first"), result.err());
  }

  @Test
  void nodeChangesCreateRevisions() {
    assertEquals(
        ExitCode.SUCCESS, fixture.run("node", "label", "pi2", "media=yes", "--yes").code());
    assertTrue(fixture.run("cluster", "show").out().contains("nodes.pi2.labels.media"));
    assertEquals(ExitCode.SUCCESS, fixture.run("node", "label", "pi2", "media-", "--yes").code());
    assertFalse(fixture.run("cluster", "show").out().contains("nodes.pi2.labels.media"));
    assertEquals(ExitCode.SUCCESS, fixture.run("node", "drain", "pi3", "--yes").code());
    assertEquals(ExitCode.SUCCESS, fixture.run("node", "activate", "pi3", "--yes").code());
    CliResult history = fixture.run("cluster", "history");
    assertTrue(history.out().contains("  activate pi3\n"), history.out());
    assertTrue(fixture.run("cluster", "history", "4").out().contains("drain"));
    assertEquals(ExitCode.SUCCESS, fixture.run("cluster", "rollback", "4", "--yes").code());
    assertEquals(6, fixture.revision());
  }

  @Test
  void removesNodeWithoutData() throws IOException {
    switchScenario("fourth-node");
    assertTrue(fixture.run("cluster", "show").out().contains("nodes.pi4."));
    CliResult result = fixture.run("node", "rm", "pi4", "--yes");
    assertEquals(ExitCode.SUCCESS, result.code(), result.toString());
    assertTrue(result.out().endsWith("home: converged\n"), result.out());
    assertFalse(fixture.run("cluster", "show").out().contains("nodes.pi4."));
  }

  @Test
  void watchExitsWithFourWhenApprovalIsRequired() throws IOException {
    switchScenario("brick-disk-not-mounted");
    fixture.apiFixture().cluster().stopExecutingSteps();
    CliResult watched = fixture.run("cluster", "status", "--watch");
    assertEquals(ExitCode.APPROVAL_REQUIRED, watched.code());
    assertTrue(watched.err().startsWith("Remaining work:\n"), watched.err());
    String approvals = fixture.run("cluster", "approvals").out();
    String id = approvals.lines().skip(1).findFirst().orElseThrow().split(" ", 2)[0];
    assertEquals(ExitCode.INVALID_INPUT, fixture.run("cluster", "approve", id).code());
    assertEquals(ExitCode.SUCCESS, fixture.run("cluster", "approve", id, "--dry-run").code());
    assertEquals(approvals, fixture.run("cluster", "approvals").out());
    CliResult approved = fixture.atTerminal("yes\n", "cluster", "approve", id);
    assertEquals(ExitCode.SUCCESS, approved.code(), approved.err());
    assertTrue(approved.err().startsWith("warning: this step can destroy data: "), approved.err());
    assertTrue(
        approved.out().endsWith("; to watch progress, run: pcctl cluster status --watch\n"),
        approved.out());
    assertFalse(fixture.run("cluster", "approvals").out().contains(id));
  }

  @Test
  void watchExitsWithFiveWhenManualActionIsRequired() throws IOException {
    switchScenario("network-differs");
    CliResult watched = fixture.run("cluster", "status", "--watch");
    assertEquals(ExitCode.PARTLY_DONE, watched.code(), watched.toString());
    assertTrue(watched.err().startsWith("Remaining work:\n"), watched.err());
  }

  @Test
  void redrawsProgressOnlyOnTerminal() throws IOException {
    switchScenario("three-fresh-nodes");
    CliResult terminal = fixture.atTerminal("", "cluster", "status", "--watch");
    assertTrue(terminal.out().contains("\u001b[4A\u001b[J"), terminal.out());
    switchScenario("three-fresh-nodes");
    CliResult pipe = fixture.run("cluster", "status", "--watch");
    assertFalse(pipe.out().contains("\u001b"), pipe.out());
    String step = "pi2  write 3 nodes to /etc/hosts\n";
    assertEquals(2, pipe.out().split(step, -1).length, "printed once: " + pipe.out());
    assertFalse(pipe.out().contains("  Ready"), pipe.out());
    assertTrue(pipe.out().endsWith("home: converged\n"), pipe.out());
    assertEquals(ExitCode.SUCCESS, pipe.code());
  }

  @Test
  void explainsHowToReachManager() throws IOException {
    Path empty = Files.createDirectory(directory.resolve("empty"));
    fixture.with("PCCTL_RUN", empty.toString());
    CliResult noManager = fixture.run("cluster", "status");
    assertEquals(ExitCode.UNREACHABLE, noManager.code());
    assertTrue(noManager.err().contains("pcctl context add"), noManager.err());
    assertTrue(fixture.run("cluster", "key").out().startsWith("key    pc-"));
    assertEquals(ExitCode.INVALID_INPUT, fixture.run("cluster", "key", "--ttl", "30m").code());
    Files.createFile(empty.resolve("agent.sock"));
    assertTrue(fixture.run("cluster", "status").err().contains("pcctl cluster bootstrap"));
    Files.createFile(empty.resolve("manager.sock"));
    CliResult dead = fixture.run("cluster", "status");
    assertEquals(ExitCode.UNREACHABLE, dead.code());
    assertTrue(dead.err().contains("systemctl status"), dead.err());
  }

  /** Otherwise each of the two commands would refer the user to the other. */
  @Test
  void workerNodeListsManagerAddresses() throws IOException {
    IpAddress pi1 = new IpAddress("192.168.1.11");
    BootstrapMessages.Candidates member =
        new BootstrapMessages.Candidates(
            Optional.empty(),
            new NodeName("pi4"),
            new IpAddress("192.168.1.14"),
            Optional.of("it belongs to home (c1)"),
            List.of(),
            Optional.of(new BootstrapMessages.Membership(new ClusterName("home"), List.of(pi1))));
    ServerResponse response =
        ServerResponse.json(JsonCodec.of(BootstrapMessages.Candidates.class).write(member));
    String hint =
        "on 192.168.1.11, or connect from here with: pcctl context add home https://192.168.1.11:";
    try (CliFixture pi4 = CliFixture.of(_ -> response, "agent.sock", directory.resolve("pi4"))) {
      for (String command : List.of("status", "bootstrap")) {
        String error = pi4.run("cluster", command).err();
        assertTrue(error.contains(hint), error);
        assertFalse(error.contains("pcctl cluster bootstrap"), error);
      }
    }
  }

  private String yaml() {
    return fixture
        .apiFixture()
        .cluster()
        .state()
        .map(state -> org.personalcontainers.core.spec.yaml.ClusterYaml.print(state.spec()))
        .orElseThrow();
  }

  private String file(String text) throws IOException {
    Path file = Files.createTempFile(directory, "cluster", ".yml");
    return Files.writeString(file, text).toString();
  }
}
