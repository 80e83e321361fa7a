package org.personalcontainers.manager.monitoring.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.monitoring.health.HealthInputs.PI1;
import static org.personalcontainers.manager.monitoring.health.HealthInputs.PI2;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.HealthReport;
import org.personalcontainers.core.health.NodeHealth;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.manager.control.agents.FakeAgents;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.FakeIngressClient;
import org.personalcontainers.manager.control.state.CachedObservations;
import org.personalcontainers.manager.control.state.ClusterSnapshot;
import org.personalcontainers.manager.control.state.FakeClusterAccess;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.events.EventLog;

class HealthMonitorTest {
  private static final String DEAD_NODE = "NODE_UNREACHABLE node/pi2";

  private final HealthInputs inputs = HealthInputs.healthy();
  private final FakeClusterAccess cluster = inputs.cluster();
  private final NodeHealth nodeHealth = inputs.health(PI1);
  private final Observation alive =
      Objects.requireNonNull(inputs.build().cluster().observations().get(PI2));
  private volatile Instant now = HealthInputs.NOW;
  private volatile boolean agentResponds = true;
  private final EventLog events = new EventLog(PI1, () -> now);
  private final ApiContext context = new ApiContext(cluster, () -> now, events, new FakeAgents());
  private final List<HealthReport> reports = new ArrayList<>();
  private HealthMonitor monitor = newMonitor();

  private HealthMonitor newMonitor() {
    HealthMonitor created =
        new HealthMonitor(
            context,
            PI1,
            node -> () -> read(node),
            new FakeIngressClient(),
            this::observe,
            Duration.ofMinutes(1));
    created.addListener((report, _) -> reports.add(report));
    return created;
  }

  private NodeHealth read(NodeSpec node) throws IOException {
    if (node.name().equals(PI2) && !agentResponds) {
      throw new IOException("no route to host");
    }
    return new NodeHealth(
        now,
        nodeHealth.version(),
        nodeHealth.machine(),
        nodeHealth.network(),
        nodeHealth.storage(),
        Optional.empty());
  }

  /** A reconcile pass. */
  private void observe() {
    if (agentResponds) {
      inputs.managerResponds(PI2);
    } else {
      inputs.managerUnreachable(PI2);
    }
    cluster.observe(
        PI2, agentResponds ? alive : new Observation.Unreachable("no route", Duration.ZERO));
  }

  private void runAfter(int seconds) throws InterruptedException {
    now = now.plusSeconds(seconds);
    monitor.runOnce();
  }

  private static List<String> summary(HealthReport report) {
    return report.findings().stream().map(found -> found.code() + " " + found.subject()).toList();
  }

  private List<String> status() throws InterruptedException {
    return summary(monitor.report(monitor.verifiedSnapshot()));
  }

  private List<String> eventTypes() {
    return events.list().pending().stream().map(event -> event.type().code()).toList();
  }

  private void openFinding() throws InterruptedException {
    runAfter(0);
    agentResponds = false;
    runAfter(12);
    runAfter(12);
  }

  @Test
  void showsDeadNodeAtOnceAndRecordsItAfterTheDelay() throws Exception {
    runAfter(0);
    agentResponds = false;
    runAfter(12);
    Instant firstSeen = now;
    assertEquals(List.of(DEAD_NODE), status());
    assertFalse(monitor.report(monitor.snapshot()).findings().getFirst().confirmed());
    assertEquals(List.of(), eventTypes());
    runAfter(12);
    assertEquals(List.of(DEAD_NODE), status());
    assertEquals(firstSeen, reports.getLast().findings().getFirst().since());
    assertEquals(List.of("finding-opened"), eventTypes());
  }

  @Test
  void ignoresBriefOutage() throws Exception {
    runAfter(0);
    agentResponds = false;
    runAfter(12);
    agentResponds = true;
    runAfter(4);
    runAfter(12);
    assertTrue(reports.stream().allMatch(report -> report.findings().isEmpty()), reports::toString);
    assertEquals(List.of(), OpenFindingsRecord.load(cluster.documents()));
  }

  @Test
  void clearsStatusAtOnceAndClosesFindingLater() throws Exception {
    openFinding();
    agentResponds = true;
    observe();
    assertEquals(List.of(), status());
    runAfter(12);
    assertEquals(List.of(DEAD_NODE), summary(reports.getLast()));
    runAfter(24);
    assertEquals(List.of(), summary(reports.getLast()));
    assertEquals(List.of("finding-opened", "finding-closed"), eventTypes());
  }

  @Test
  void keepsRecurringFaultAsOneFinding() throws Exception {
    openFinding();
    Instant since = reports.getLast().findings().getFirst().since();
    long revision = storedRevision();
    agentResponds = true;
    runAfter(12);
    agentResponds = false;
    runAfter(12);
    assertEquals(List.of(DEAD_NODE), status());
    assertEquals(since, reports.getLast().findings().getFirst().since());
    assertEquals(revision, storedRevision());
  }

  private long storedRevision() {
    return Objects.requireNonNull(cluster.documents().get(new DocumentName("findings"))).revision();
  }

  @Test
  void newLeaderContinuesOpenFindings() throws Exception {
    openFinding();
    List<Finding> before = reports.getLast().findings();
    cluster.lead();
    monitor = newMonitor();
    runAfter(60);
    assertEquals(before, reports.getLast().findings());
    assertEquals(List.of("finding-opened"), eventTypes());
  }

  @Test
  void isNotHealthyBeforeTheFirstEvaluation() throws Exception {
    agentResponds = false;
    assertEquals(List.of("HEALTH_UNKNOWN node/pi2"), status());
    observe();
    assertEquals(List.of(DEAD_NODE), status());
  }

  @Test
  void reportsDeadLeaderFromItsOwnLastObservations() throws Exception {
    ClusterSnapshot cached =
        ClusterSnapshot.of(
            context.state(),
            new CachedObservations(PI2, context.snapshot().input().observations(), Duration.ZERO));
    agentResponds = false;
    inputs.managerUnreachable(PI2);
    assertEquals(List.of(DEAD_NODE), summary(monitor.report(cached)));
  }

  @Test
  void isNotHealthyWhileAConsequenceRemains() throws Exception {
    openFinding();
    agentResponds = true;
    observe();
    inputs.status(PI2, status -> status.withPool(Fact.unknown("glusterd is starting")));
    runAfter(4);
    assertEquals(List.of("RECONCILIATION_BLOCKED node/pi2"), status());
  }

  @Test
  void isNotHealthyIfTheReconcilerStopsObserving() throws Exception {
    runAfter(0);
    runAfter(150);
    assertEquals(List.of("HEALTH_UNKNOWN cluster"), status());
    assertEquals(1, reports.size());
    observe();
    runAfter(4);
    assertEquals(List.of(), status());
  }

  @Test
  void followerDoesNotEvaluate() throws Exception {
    cluster.follow(new MemberId(PI2, "0123456789abcdef"));
    runAfter(0);
    assertEquals(List.of(), reports);
  }
}
