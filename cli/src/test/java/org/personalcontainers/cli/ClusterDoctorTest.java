package org.personalcontainers.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.cluster.BootstrapMessages;
import org.personalcontainers.core.diagnostic.DiagnosticResult;
import org.personalcontainers.core.doctor.DiagnosticCheck;
import org.personalcontainers.core.doctor.DiagnosticReport;
import org.personalcontainers.core.doctor.SupportFiles;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/** Runs the command against the real API. One fake agent responds for all nodes. */
final class ClusterDoctorTest extends ShopStackFixture {
  private static final NodeName PI1 = new NodeName("pi1");

  private final List<DiagnosticResult> results = new ArrayList<>();
  private String journal = "started\n";
  private boolean member = true;
  private CliFixture node;

  @BeforeEach
  void startAgent() throws IOException {
    node = CliFixture.of(this::agent, "agent.sock", directory);
    fixture.apiFixture().setAgentSocket(directory.resolve("agent.sock"));
  }

  @AfterEach
  void stopAgent() throws IOException {
    node.close();
  }

  private ServerResponse agent(ServerRequest request) {
    Optional<BootstrapMessages.Membership> membership =
        Optional.of(new BootstrapMessages.Membership(new ClusterName("home"), List.of()))
            .filter(_ -> member);
    return ServerResponse.json(
        switch (request.path()) {
          case "/v1/diagnostics" ->
              JsonCodec.of(DiagnosticReport.class)
                  .write(new DiagnosticReport(List.of(PI1), results));
          case "/v1/support-files" ->
              JsonCodec.of(SupportFiles.class)
                  .write(new SupportFiles(new TreeMap<>(Map.of("../agent.log", journal))));
          default ->
              JsonCodec.of(BootstrapMessages.Candidates.class)
                  .write(
                      new BootstrapMessages.Candidates(
                          Optional.empty(),
                          PI1,
                          new IpAddress("192.0.2.11"),
                          Optional.empty(),
                          List.of(),
                          membership));
        });
  }

  @Test
  void groupsNodesAndListsProblemsLast() {
    results.add(DiagnosticCheck.on(PI1, "volume").failed("It is full.", "Delete files."));
    results.add(DiagnosticCheck.on(PI1, "dns").passed("It resolves."));

    CliResult result = fixture.run("cluster", "doctor");

    assertEquals(
        """
        RESULT   CHECK    NODES  DETAILS
        ok       agent    all    The agent responds.
        ok       dns      pi1    It resolves.
        skipped  ingress  -      No ingress stack is deployed.

        failed: volume on pi1: It is full.
          Delete files.

        Checks:   2 ok, 0 warnings, 1 failed
        Health:   HEALTHY
        """,
        result.out().replaceFirst("\ninfo: BACKUP_NOT_CONFIGURED.*\n.*\n", ""));
    assertEquals(ExitCode.FAILURE, result.code());
  }

  @Test
  void warningDoesNotFail() {
    results.add(DiagnosticCheck.on(PI1, "ufw").warning("It is on.", "Add rules."));
    CliResult result = fixture.run("cluster", "doctor", "--output", "json");
    assertEquals(ExitCode.SUCCESS, result.code(), result.toString());
    assertTrue(result.out().contains("\"outcome\": \"warning\""), result.out());
  }

  @Test
  void checksAllNodesWithoutLeader() {
    cluster.loseLeader();
    CliResult result = fixture.run("cluster", "doctor");
    assertTrue(result.out().contains("agent    all    The agent responds."), result.toString());
  }

  @Test
  void reportsUnreachableAgents() {
    fixture.apiFixture().setAgentSocket(directory.resolve("missing.sock"));
    CliResult result = fixture.run("cluster", "doctor");
    assertEquals(ExitCode.FAILURE, result.code());
    assertTrue(result.out().contains("failed: agent on pi1, pi2, pi3: "), result.out());
  }

  @Test
  void usesLocalAgentAndFailsOnlyForMemberIfManagerIsDown() throws IOException {
    fixture.close();
    Files.deleteIfExists(directory.resolve("manager.sock"));
    Files.createFile(directory.resolve("personal-containers-manager.service"));
    node.with("PCCTL_UNITS", directory.toString());
    results.add(DiagnosticCheck.on(PI1, "dns").passed("It resolves."));

    CliResult result = node.run("cluster", "doctor");

    assertEquals(ExitCode.FAILURE, result.code());
    assertTrue(result.out().contains("It resolves."), result.toString());
    assertTrue(result.out().contains("failed: manager: Only this node was checked"), result.out());
    member = false;
    assertEquals(ExitCode.SUCCESS, node.run("cluster", "doctor").code());
  }

  @Test
  void bundleIsPrivateAndContainsNoPlantedSecret() throws IOException {
    String compose = file("shop.yml", "services: {web: {image: 'shop:1', environment: {A: $A}}}\n");
    String spec =
        fixture
            .run("cluster", "show", "--output", "yaml")
            .out()
            .replaceFirst(
                "(?m)^stacks:.*", "stacks: {core: {set: {traefik_version: planted-setting}}}");
    List<CliResult> steps =
        List.of(
            fixture.piped("planted-secret", "secret", "set", "token"),
            fixture.piped("planted-login", "registry", "login", "-u", "ci", "--password-stdin"),
            fixture.run(
                "stack", "deploy", compose, "--set", "A=planted-variable", "--no-wait", "--yes"),
            fixture.run(
                "cluster", "apply", "--file", file("cluster.yml", spec), "--no-wait", "--yes"));
    steps.forEach(step -> assertEquals(ExitCode.SUCCESS, step.code(), step.toString()));
    journal =
        "started planted-secret planted-login planted-variable planted-setting SWMTKN-1-planted\n";
    reportService(ServiceStatus.Rollout.STEADY, 0, "exited with planted-secret", 7);
    Path file = Path.of(file("support.zip", "an older, public file"));

    CliResult result = fixture.run("cluster", "doctor", "--bundle", file.toString());

    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    Map<String, String> files = unzip(file);
    files.forEach((name, text) -> assertFalse(text.contains("planted"), name + ": " + text));
    Map.of(
            "checklist.txt", "The agent responds.",
            "cluster/status.json", "\"findings\"",
            "cluster/stacks.json", "exited with [redacted]",
            "cluster/events.json", "logged in to registry",
            "cluster/cluster.yml", "traefik_version",
            "nodes/pi3/__agent.log", "started [redacted]")
        .forEach((name, text) ->
            assertTrue(files.getOrDefault(name, "").contains(text), name + files + result));
  }

  private static Map<String, String> unzip(Path file) throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (ZipFile zip = new ZipFile(file.toFile())) {
      for (ZipEntry entry : zip.stream().toList()) {
        files.put(entry.getName(), new String(zip.getInputStream(entry).readAllBytes(), UTF_8));
      }
    }
    return files;
  }
}
