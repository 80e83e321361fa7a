package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.cluster.BootstrapMessages;
import org.personalcontainers.core.api.cluster.ClusterInfo;
import org.personalcontainers.core.api.cluster.JoinKeyList;
import org.personalcontainers.core.api.control.TraceEvents;
import org.personalcontainers.core.diagnostic.DiagnosticResult;
import org.personalcontainers.core.doctor.DiagnosticCheck;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.control.preview.PlanView;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/** Tests the bootstrap against a stub agent and manager that follow docs/reference/api.md. */
final class ClusterBootstrapTest {
  @TempDir Path directory;
  private final List<DiagnosticResult> checks = new ArrayList<>();
  private final List<String> requests = new ArrayList<>();
  private final ApiFixture cluster = ApiFixture.of("three-fresh-nodes");
  private Optional<String> obstacle = Optional.empty();
  private List<BootstrapMessages.MissingNode> missing = List.of();
  private Optional<JoinKeyList.CreateRequest> limits = Optional.empty();
  private int dryRunFailures;
  private int outages;
  private boolean bootstrapped;

  @BeforeEach
  void reset() {
    requests.clear();
  }

  @Test
  void listsPendingNodesShowsPlanConfirmsAndWatches() throws IOException {
    CliResult result = run("y\n", "cluster", "bootstrap");
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertTrue(result.out().startsWith("NODE  ADDRESS"), result.out());
    assertTrue(result.out().contains("pi2   192.0.2.12"), result.out());
    assertTrue(result.out().contains("initialize the swarm"), result.out());
    assertEquals("Create cluster home? [y/N] ", result.err());
    assertTrue(result.out().endsWith("home: converged\n"), result.out());
    assertEquals(
        List.of("GET /v1/join-requests", "POST /v1/manager", "POST dry", "POST previewed spec"),
        requests);
  }

  @Test
  void listsMissingNodesBeforePrompt() throws IOException {
    assertFalse(run("n\n", "cluster", "bootstrap").out().contains("MISSING"));
    missing =
        List.of(
            new BootstrapMessages.MissingNode(
                "192.0.2.13", BootstrapMessages.MissingReason.UNREACHABLE, Optional.empty()),
            new BootstrapMessages.MissingNode(
                "pi4.local", BootstrapMessages.MissingReason.REACHABLE, Optional.empty()));
    CliResult result = run("n\n", "cluster", "bootstrap");
    String expected =
        """

        MISSING     REASON
        192.0.2.13  not responding yet; ignore this if the address belongs to the machine you are on
        pi4.local   listed in join.yml, but has not sent a join request yet

        Missing nodes join automatically when they come online, as long as the join key is valid.
        A cluster created with one or two nodes has no shared storage, even if a third node joins later.
        """;
    assertTrue(result.out().endsWith(expected), result.out());
  }

  @Test
  void warnsWhenJoinFileDoesNotListThisNode() throws IOException {
    missing =
        List.of(
            new BootstrapMessages.MissingNode(
                "192.0.2.13", BootstrapMessages.MissingReason.NOT_A_CONTACT, Optional.empty()));
    CliResult result = run("n\n", "cluster", "bootstrap");
    String advice =
        """

        If your DHCP server reserves one of these addresses for this machine, reboot this machine to get the address.
        Otherwise the other nodes cannot join, because they contact only the addresses in join.yml.
        Run this command on one of the listed nodes, or add this node's address to every join.yml.
        A cluster created with one or two nodes has no shared storage, even if a third node joins later.
        """;
    assertTrue(result.out().endsWith(advice), result.out());
    assertFalse(result.out().contains("join automatically"), result.out());
  }

  @Test
  void doesNotPromiseAutomaticJoinForBlockedNode() throws IOException {
    Optional<String> reason = Optional.of("compare its join.yml");
    missing =
        List.of(
            new BootstrapMessages.MissingNode(
                "192.0.2.13", BootstrapMessages.MissingReason.REACHABLE, reason));
    CliResult result = run("n\n", "cluster", "bootstrap");
    assertTrue(result.out().contains("192.0.2.13  compare its join.yml\n"), result.out());
    assertFalse(result.out().contains("join automatically"), result.out());
  }

  @Test
  void includesMissingNodesInJsonOutput() throws IOException {
    missing =
        List.of(
            new BootstrapMessages.MissingNode(
                "192.0.2.13", BootstrapMessages.MissingReason.REACHABLE, Optional.empty()));
    CliResult dryRun = run("", "cluster", "bootstrap", "--dry-run", "--output", "json");
    byte[] json = dryRun.out().getBytes(StandardCharsets.UTF_8);
    assertEquals(missing, JsonCodec.of(BootstrapMessages.Preview.class).read(json).missing());
    CliResult applied = run("", "cluster", "bootstrap", "--yes", "--output", "json");
    assertTrue(applied.err().contains("192.0.2.13  listed in join.yml"), applied.err());
  }

  @Test
  void sendsKeyLimitsWithBootstrap() throws IOException {
    CliResult result = run("", "cluster", "bootstrap", "--yes", "--ttl", "30m", "--uses", "2");
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    JoinKeyList.CreateRequest expected =
        new JoinKeyList.CreateRequest(Optional.of(30 * 60L), Optional.of(2));
    assertEquals(Optional.of(expected), limits);
  }

  @Test
  void warnsAboutOpenKeyBeforePrompt() throws IOException {
    assertTrue(
        run("n\n", "cluster", "bootstrap", "--open")
            .err()
            .startsWith("warning: a join key created with --open never expires"));
  }

  @Test
  void repeatedBootstrapReportsUnchangedKeyLimits() throws IOException {
    bootstrapped = true;
    CliResult result = run("", "cluster", "bootstrap", "--open", "--uses", "2");
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertTrue(
        result
            .err()
            .endsWith("were not changed\n  hint: to list keys, run: pcctl cluster key ls\n"),
        result.err());
    assertTrue(result.out().endsWith("home: converged\n"), result.out());
  }

  @Test
  void writesTraceFile() throws IOException {
    Path file = directory.resolve("trace.json");
    CliResult result = run("", "cluster", "bootstrap", "--yes", "--trace", file.toString());
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    TraceEvents trace = JsonCodec.of(TraceEvents.class).read(Files.readAllBytes(file));
    List<String> spans =
        trace.traceEvents().stream()
            .filter(TraceEvents.Event::isSpan)
            .map(TraceEvents.Event::name)
            .toList();
    assertEquals(
        List.of("total", "start manager", "dry run", "create cluster", "wait for convergence"),
        spans);
  }

  @Test
  void failedHostCheckStopsBootstrapUnlessSkipped() throws IOException {
    checks.add(
        DiagnosticCheck.on(new NodeName("pi2"), "docker-config").failed("It is wrong.", "Fix it."));

    CliResult blocked = run("", "cluster", "bootstrap", "--yes");

    assertEquals(ExitCode.FAILURE, blocked.code());
    assertTrue(
        blocked.err().startsWith("error: docker-config on pi2: It is wrong.\n  Fix it.\n"),
        blocked.err());
    assertFalse(requests.contains("POST previewed spec"));
    assertEquals(
        ExitCode.SUCCESS, run("", "cluster", "bootstrap", "--yes", "--skip-checks").code());
  }

  @Test
  void printsWarningOnceForAllNodesAndContinues() throws IOException {
    for (String node : List.of("pi1", "pi2")) {
      checks.add(DiagnosticCheck.on(new NodeName(node), "ufw").warning("It is on.", "Add rules."));
    }

    CliResult result = run("", "cluster", "bootstrap", "--yes");

    assertEquals(ExitCode.SUCCESS, result.code());
    assertEquals("warning: ufw on pi1, pi2: It is on.\n  Add rules.\n", result.err());
  }

  @Test
  void decliningCreatesNothing() throws IOException {
    CliResult result = run("n\n", "cluster", "bootstrap");
    assertEquals(ExitCode.FAILURE, result.code());
    assertEquals(List.of("GET /v1/join-requests", "POST /v1/manager", "POST dry"), requests);
  }

  @Test
  void rejectsNodeOfAnotherCluster() throws IOException {
    obstacle = Optional.of("it belongs to the cluster office");
    CliResult result = run("y\n", "cluster", "bootstrap");
    assertEquals(ExitCode.FAILURE, result.code());
    assertTrue(result.err().contains("it belongs to the cluster office"), result.err());
    assertEquals(List.of("GET /v1/join-requests"), requests);
  }

  @Test
  void waitsForBootingNode() throws IOException {
    dryRunFailures = 1;
    CliResult result = run("y\n", "cluster", "bootstrap", "--yes");
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertTrue(result.err().startsWith("warning: no join request from pi3"), result.err());
  }

  @Test
  void repeatedBootstrapResumesWatching() throws IOException {
    bootstrapped = true;
    obstacle = Optional.of("it belongs to home (c1)");
    CliResult result = run("", "cluster", "bootstrap");
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertEquals("Cluster home already exists: c0ffee\n", result.err());
    assertTrue(result.out().endsWith("home: converged\n"), result.out());
    assertEquals(List.of("GET /v1/join-requests", "POST other spec"), requests);
  }

  @Test
  void dryRunReportsExistingCluster() throws IOException {
    bootstrapped = true;
    CliResult dryRun = run("", "cluster", "bootstrap", "--dry-run", "--output", "json");
    ClusterInfo cluster =
        JsonCodec.of(ClusterInfo.class).read(dryRun.out().getBytes(StandardCharsets.UTF_8));
    assertEquals(new ClusterName("home"), cluster.cluster());
  }

  @Test
  void waitsForRestartingManager() throws IOException {
    bootstrapped = true;
    outages = 1;
    CliResult result = run("", "cluster", "bootstrap");
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertTrue(result.err().startsWith("warning: the manager is starting"), result.err());
    assertTrue(result.err().endsWith("already exists: c0ffee\n"), result.err());
  }

  @Test
  void repeatedBootstrapCompletesLocalMembership() throws IOException {
    bootstrapped = true;
    CliResult result = run("", "cluster", "bootstrap");
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertEquals(List.of("GET /v1/join-requests", "POST /v1/manager", "POST other spec"), requests);
  }

  @Test
  void rejectsFileThatDiffersFromExistingCluster() throws IOException {
    bootstrapped = true;
    Path file = Files.writeString(directory.resolve("cluster.yml"), yaml());
    CliResult same = run("", "cluster", "bootstrap", "--file", file.toString());
    assertEquals(ExitCode.SUCCESS, same.code(), same.err());
    Files.writeString(file, "# edited\n" + yaml());
    CliResult other = run("", "cluster", "bootstrap", "--file", file.toString());
    assertEquals(ExitCode.FAILURE, other.code());
    assertTrue(other.err().contains("pcctl cluster apply --file " + file), other.err());
  }

  private CliResult run(String input, String... args) throws IOException {
    try (CliFixture _ = CliFixture.of(this::agent, "agent.sock", directory);
        CliFixture manager = CliFixture.of(this::manager, "manager.sock", directory)) {
      return manager.atTerminal(input, args);
    }
  }

  private ServerResponse agent(ServerRequest request) {
    requests.add(request.method() + " " + request.path());
    if (request.path().equals("/v1/manager")) {
      return ServerResponse.noContent();
    }
    BootstrapMessages.JoinRequest pi2 =
        new BootstrapMessages.JoinRequest(
            new NodeName("pi2"),
            new IpAddress("192.0.2.12"),
            "ef".repeat(32),
            Duration.ofSeconds(9));
    return ServerResponse.json(
        JsonCodec.of(BootstrapMessages.Candidates.class)
            .write(
                new BootstrapMessages.Candidates(
                    Optional.of(new ClusterName("home")),
                    new NodeName("pi1"),
                    new IpAddress("192.0.2.11"),
                    obstacle,
                    List.of(pi2),
                    Optional.empty())));
  }

  private String yaml() {
    return ClusterYaml.print(cluster.cluster().state().orElseThrow().spec());
  }

  private ServerResponse manager(ServerRequest request) throws InterruptedException {
    if (outages-- > 0) {
      ApiError error = ApiError.of(ErrorCode.UNAVAILABLE, "the manager is starting", "try again");
      return ServerResponse.json(503, JsonCodec.of(ApiError.class).write(error));
    }
    if (request.path().equals("/v1/cluster") && !bootstrapped) {
      ApiError error =
          ApiError.of(
              ErrorCode.NO_CLUSTER,
              "the manager on this node is not part of a cluster",
              "bootstrap one");
      return ServerResponse.json(421, JsonCodec.of(ApiError.class).write(error));
    }
    if (!request.path().startsWith("/v1/bootstrap")) {
      return cluster.api().handle(request);
    }
    String yaml = yaml();
    if (request.path().equals("/v1/bootstrap/plan")) {
      return dryRun(yaml);
    }
    BootstrapMessages.Request bootstrapRequest =
        JsonCodec.of(BootstrapMessages.Request.class).read(request.body());
    requests.add(
        bootstrapRequest.yaml().equals(Optional.of(yaml))
            ? "POST previewed spec"
            : "POST other spec");
    limits = bootstrapRequest.key();
    return ServerResponse.json(
        JsonCodec.of(BootstrapMessages.Result.class)
            .write(new BootstrapMessages.Result(new ClusterName("home"), new ClusterId("c1"), 1)));
  }

  private ServerResponse dryRun(String yaml) {
    requests.add("POST dry");
    if (dryRunFailures-- > 0) {
      ApiError error =
          ApiError.of(ErrorCode.UNAVAILABLE, "no join request from pi3", "power it on");
      return ServerResponse.json(503, JsonCodec.of(ApiError.class).write(error));
    }
    return ServerResponse.json(
        JsonCodec.of(BootstrapMessages.Preview.class)
            .write(
                new BootstrapMessages.Preview(
                    yaml,
                    PlanView.preview(cluster.cluster().lastPass().orElseThrow().input()),
                    missing,
                    checks)));
  }
}
