package org.personalcontainers.manager.monitoring.alerts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.api.monitoring.AlertList.Mute;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.HealthReport;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.manager.control.state.CachedObservations;
import org.personalcontainers.manager.control.state.ManagerPeers;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/** Feeds reports to the controller, which sends to a real HTTP server. */
class AlertControllerTest {
  private static final String ALERT = "NODE_UNREACHABLE node/pi2";
  private static final NodeName PI2 = new NodeName("pi2");

  private final StackApiFixture api = new StackApiFixture();
  private final ApiFixture fixture = api.users().fixture();
  private final WebhookReceiver server = new WebhookReceiver();
  @TempDir Path directory;
  private AlertController controller;

  AlertControllerTest() throws IOException {}

  @BeforeEach
  void configure() throws Exception {
    configure("");
    restart(ApiFixture.PI1);
  }

  private void configure(String more) throws Exception {
    api.applySpec("alerts:\n  ntfy: {url: '" + server.url("/home") + "'}\n  " + more + "\n");
  }

  private void restart(NodeName node) {
    controller =
        new AlertController(
            fixture.context(), node, directory.resolve(node.value()), Assertions::fail);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private Instant now() {
    return fixture.context().clock().instant();
  }

  private Finding finding(FindingCode code, Severity severity) {
    EventSubject subject =
        code == FindingCode.QUORUM_LOST ? EventSubject.CLUSTER : EventSubject.node(PI2);
    return new Finding(code, severity, subject, now(), "It is broken.", "Repair it.");
  }

  private Finding deadNode() {
    return finding(FindingCode.NODE_UNREACHABLE, Severity.WARNING);
  }

  /** Reports the findings every 15 s, as the monitor would in the current role. */
  private void run(int seconds, Finding... findings) {
    for (int time = 0; time < seconds; time += 15) {
      fixture.advanceClock(Duration.ofSeconds(15));
      RaftRole role = api.cluster().raftRole();
      controller.resolveQuorumLoss();
      if (!(role instanceof RaftRole.Follower)) {
        controller.process(
            HealthReport.of(now(), List.of(findings)), role instanceof RaftRole.Leader);
      }
    }
  }

  private void assertSent(String... titles) {
    assertEquals(
        List.of(titles),
        server.received("/home").stream()
            .map(request -> request.headers().getFirst("Title").split(": ", 2)[1])
            .toList());
  }

  private Optional<String> ntfyError() {
    return new AlertService(fixture.context()).list().channels().getFirst().error();
  }

  @Test
  void sendsOnceAfterGracePeriodAndOnceWhenResolved() {
    Finding dead = deadNode();
    run(165, dead);
    assertSent();
    run(600, dead);
    run(45);
    run(60, dead);
    assertSent(ALERT);
    run(120, finding(FindingCode.VOLUME_DEGRADED, Severity.WARNING));
    run(600);
    assertSent(ALERT, "resolved: " + ALERT);
  }

  @Test
  void sendsNothingForFindingThatIsAboutToClose() {
    Finding dead = deadNode();
    run(165, dead);
    run(30, dead.asUnconfirmed());
    run(600);
    assertSent();
  }

  @Test
  void groupsFindingsAndOmitsAdvice() {
    run(
        300,
        deadNode(),
        finding(FindingCode.DISK_FILLING, Severity.WARNING),
        finding(FindingCode.VOLUME_NOT_REPLICATED, Severity.INFO));
    assertSent(ALERT + " and 1 more");
  }

  @Test
  void sendsOnlyFromMinimumSeverity() throws Exception {
    configure("severity: critical");
    run(300, deadNode(), finding(FindingCode.DISK_FULL, Severity.CRITICAL));
    assertSent("DISK_FULL node/pi2");
  }

  @Test
  void sendsAgainWhenFindingBecomesCritical() {
    run(300, deadNode());
    run(300, finding(FindingCode.NODE_UNREACHABLE, Severity.CRITICAL));
    run(300);
    assertSent(ALERT, ALERT, "resolved: " + ALERT);
  }

  @Test
  void doesNotResolveFindingThatDeadNodeHides() {
    run(300, finding(FindingCode.DISK_FILLING, Severity.WARNING));
    run(300, deadNode());
    assertSent("DISK_FILLING node/pi2", ALERT);
  }

  @Test
  void doesNotResolveProblemThatBecameWorse() {
    run(300, finding(FindingCode.DISK_FILLING, Severity.WARNING));
    run(300, finding(FindingCode.DISK_FULL, Severity.WARNING));
    assertSent("DISK_FILLING node/pi2", "DISK_FULL node/pi2");
    run(300);
    assertSent(
        "DISK_FILLING node/pi2",
        "DISK_FULL node/pi2",
        "resolved: DISK_FILLING node/pi2 and 1 more");
  }

  @Test
  void resolvesDeadNodeThatReturnsWithAnotherProblem() {
    run(300, deadNode());
    run(120, finding(FindingCode.DISK_FILLING, Severity.WARNING));
    assertSent(ALERT, "resolved: " + ALERT);
  }

  @Test
  void newLeaderSendsNoDuplicateAndSendsResolution() {
    run(300, deadNode());
    restart(new NodeName("pi3"));
    run(90);
    run(300, deadNode());
    assertSent(ALERT);
    restart(ApiFixture.PI1);
    run(300);
    assertSent(ALERT, "resolved: " + ALERT);
  }

  @Test
  void sendsFindingThatOutlastsItsMute() {
    Mute mute = new Mute(FindingCode.NODE_UNREACHABLE, now().plusSeconds(600), "anna");
    fixture
        .context()
        .write(new AlertRepository(api.cluster().documents()).writeMutes(List.of(mute)));
    Finding dead = deadNode();
    run(585, dead);
    assertSent();
    run(30, dead);
    assertSent(ALERT);
  }

  @Test
  void retriesOnlyFailingChannelAndReportsIt() throws Exception {
    configure("webhook: {url: '" + server.url("/hook") + "'}");
    server.reject("/home");
    Finding dead = deadNode();
    run(195, dead);
    assertEquals(Optional.empty(), ntfyError());
    run(900, dead);
    assertEquals(Optional.of("the server responded with status 503"), ntfyError());
    assertEquals(7, server.rejected());

    server.reject("");
    run(315, dead);
    assertSent(ALERT);
    assertEquals(Optional.empty(), ntfyError());
    assertEquals(1, server.received("/hook").size());
  }

  @Test
  void survivorSendsQuorumLossOnceAndResolvesItAsFollower() {
    api.cluster().loseLeader();
    Finding lost = finding(FindingCode.QUORUM_LOST, Severity.CRITICAL);
    run(300, lost, deadNode());
    restart(ApiFixture.PI1);
    run(300, lost);
    assertSent("QUORUM_LOST");

    api.cluster().follow(MemberId.parse("pi2.0123456789abcdef"));
    run(300);
    restart(ApiFixture.PI1);
    run(300);
    assertSent("QUORUM_LOST", "resolved: QUORUM_LOST");
  }

  @Test
  void secondSurvivorLeavesQuorumLossToFirst() {
    api.cluster().loseLeader();
    api.cluster().connect(new ConnectedPeers(new TreeSet<>(List.of(ApiFixture.PI1, PI2))));
    restart(PI2);
    run(300, finding(FindingCode.QUORUM_LOST, Severity.CRITICAL));
    assertSent();
  }

  @Test
  void callsHeartbeatEveryMinuteUnlessCritical() throws Exception {
    configure("heartbeat: '" + server.url("/ping") + "'");
    run(180, deadNode());
    assertEquals(3, server.received("/ping").size());
    run(180, finding(FindingCode.DISK_FULL, Severity.CRITICAL));
    assertEquals(3, server.received("/ping").size());
  }

  private record ConnectedPeers(SortedSet<NodeName> connected) implements ManagerPeers {
    @Override
    public long viewChanges() {
      return 0;
    }

    @Override
    public Optional<CachedObservations> cachedObservations() {
      return Optional.empty();
    }

    @Override
    public ServerResponse forward(NodeName target, ServerRequest request, Caller caller) {
      throw new UnsupportedOperationException();
    }
  }
}
