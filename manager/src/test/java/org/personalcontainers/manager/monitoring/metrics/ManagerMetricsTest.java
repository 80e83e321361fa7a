package org.personalcontainers.manager.monitoring.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.cert.PrivateKeyPem;
import org.personalcontainers.core.cert.TlsCertificate;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.HealthReport;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.preview.FreshNodes;
import org.personalcontainers.manager.control.preview.ValidatingPlanner;
import org.personalcontainers.manager.control.state.FakeClusterAccess;
import org.personalcontainers.manager.control.state.ReconcileRecorder;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.FollowerProgress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.events.EventLog;
import org.personalcontainers.manager.workload.certificates.CertificateRecord;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;

class ManagerMetricsTest {
  private static final Path PAGE = Path.of("../docs/reference/metrics.md");
  private static final NodeName PI3 = new NodeName("pi3");
  private static final NodeStep HOSTS = new HostStep.WriteHosts(PI3, new TreeMap<>());
  private static final RemotePeer ROOT = new RemotePeer.LocalUser("root", "root");
  private static final Instant NOW = Instant.parse("2026-06-01T12:00:00Z");
  private static final Finding FINDING =
      new Finding(
          FindingCode.NODE_UNREACHABLE, Severity.WARNING, EventSubject.node(PI3), NOW, "", "");

  private final FakeClusterAccess cluster =
      FakeClusterAccess.of(Path.of("src/test/resources/plans/three-fresh-nodes"));
  private final ReconcileCounters counters =
      new ReconcileCounters(new ReconcileRecorder(new EventLog(PI3, InstantSource.system())));
  private final ManagerMetrics metrics =
      new ManagerMetrics(
          counters,
          cluster,
          () -> Optional.of(HealthReport.of(NOW, List.of(FINDING))),
          () -> NOW,
          request -> request.peer().equals(ROOT),
          request -> ServerResponse.text(403, "next handler"));

  @BeforeEach
  void storeCertificate() {
    TlsCertificate certificate =
        new TlsCertificate(
            "-----BEGIN CERTIFICATE-----\n", new PrivateKeyPem("-----BEGIN PRIVATE KEY-----\n"));
    byte[] json =
        JsonCodec.of(CertificateRecord.class)
            .write(new CertificateRecord(certificate, "CN=fake", NOW, NOW.plusSeconds(90)));
    DocumentName name = DocumentName.of("certificate", "blog.example.org");
    assertInstanceOf(
        StoreResult.Committed.class,
        cluster.write(
            List.of(new DocumentWrite.Put(name, DocumentWrite.ABSENT, DocumentContent.of(json)))));
  }

  private ServerResponse send(RemotePeer peer) throws InterruptedException {
    return metrics.handle(new ServerRequest("GET", "/metrics", new TreeMap<>(), new byte[0], peer));
  }

  private String scrape() throws InterruptedException {
    return new String(send(ROOT).body(), StandardCharsets.UTF_8);
  }

  private void assertMetric(String line) throws InterruptedException {
    String output = scrape();
    assertTrue(output.lines().anyMatch(line::equals), () -> line + " is not in:\n" + output);
  }

  private static SortedSet<String> names(String text, String pattern) {
    SortedSet<String> names = new TreeSet<>();
    Pattern.compile(pattern).matcher(text).results().forEach(found -> names.add(found.group(1)));
    return names;
  }

  @Test
  void referenceListsAllMetricNames() throws Exception {
    assertEquals(
        names(Files.readString(PAGE), "`(personal_containers_manager_[a-z_]+)`"),
        names(scrape() + scrapeClusterWithStack(), "# TYPE ([a-z_]+) "));
  }

  @Test
  void exportsReconcilerCounters() throws Exception {
    counters.onLeadershipStarted(3);
    counters.onDispatched(new Fence(1, 3, 1), HOSTS);
    counters.onStepResult(HOSTS, new StepResult.Retry("busy"));
    counters.onStepResult(HOSTS, new StepResult.Retry("busy"));
    counters.onStepResult(HOSTS, new StepResult.Done());
    counters.timed(ValidatingPlanner::planAndValidate).plan(FreshNodes.input(3));
    assertMetric("personal_containers_manager_leader_starts_total 1.0");
    assertMetric("personal_containers_manager_steps_dispatched_total 1.0");
    assertMetric("personal_containers_manager_steps_total{outcome=\"retry\"} 2.0");
    assertMetric("personal_containers_manager_steps_total{outcome=\"done\"} 1.0");
    assertMetric("personal_containers_manager_plans_seconds_count 1");
    assertTrue(counters.planningTime().compareTo(Duration.ZERO) > 0);
  }

  @Test
  void exportsHealthAndFindings() throws Exception {
    assertMetric("personal_containers_manager_health 1.0");
    assertMetric(
        "personal_containers_manager_finding{code=\"NODE_UNREACHABLE\",severity=\"warning\",subject=\"node/pi3\"} 1.0");
  }

  @Test
  void exportsClusterGauges() throws Exception {
    assertMetric("personal_containers_manager_is_leader 1.0");
    assertMetric("personal_containers_manager_raft_term " + (double) cluster.raftRole().term());
    assertMetric("personal_containers_manager_nodes_unreachable 0.0");
    cluster.observe(PI3, new Observation.Unreachable("timed out", Duration.ofSeconds(9)));
    assertMetric("personal_containers_manager_nodes_unreachable 1.0");
  }

  @Test
  void exportsRaftAndGroupGauges() throws Exception {
    cluster.connect(
        new MemberId(PI3, "cd".repeat(8)), new FollowerProgress(7, Duration.ofMillis(1_500)));
    assertMetric("personal_containers_manager_raft_lag_entries 7.0");
    assertMetric("personal_containers_manager_raft_last_contact_seconds 1.5");
    assertMetric("personal_containers_manager_view_changes_total 0.0");
    assertMetric("personal_containers_manager_group_members 0.0");
  }

  private String scrapeClusterWithStack() throws InterruptedException {
    ManagerMetrics running =
        new ManagerMetrics(
            counters,
            FakeClusterAccess.of(Path.of("src/test/resources/plans/stack-runs")),
            Optional::empty,
            () -> NOW,
            _ -> true,
            request -> ServerResponse.text(403, "next handler"));
    ServerRequest scrapeRequest =
        new ServerRequest("GET", "/metrics", new TreeMap<>(), new byte[0], ROOT);
    return new String(running.handle(scrapeRequest).body(), StandardCharsets.UTF_8);
  }

  @Test
  void exportsBricksAndTasks() throws Exception {
    String output = scrapeClusterWithStack();
    assertTrue(output.contains("_bricks{state=\"online\",volume=\"docker\"} 3.0"), output);
    assertTrue(
        output.contains("_service_tasks{service=\"blog_web\",state=\"running\"} 1.0"), output);
  }

  @Test
  void exportsPendingHeals() throws Exception {
    String output = scrapeClusterWithStack();
    assertTrue(
        output.contains("personal_containers_manager_heals_pending{volume=\"docker\"} 0.0"),
        output);
    assertMetric("personal_containers_manager_heals_pending{volume=\"docker\"} NaN");
  }

  @Test
  void exportsCertificateExpiry() throws Exception {
    assertMetric(
        "personal_containers_manager_certificate_expiry_seconds{name=\"blog.example.org\"} 90.0");
  }

  @Test
  void passesUnauthorizedScrapeToNextHandler() throws Exception {
    assertEquals(200, send(ROOT).status());
    assertEquals(403, send(new RemotePeer.Anonymous()).status());
  }
}
