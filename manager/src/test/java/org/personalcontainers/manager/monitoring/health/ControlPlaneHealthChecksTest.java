package org.personalcontainers.manager.monitoring.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.monitoring.health.GoldenWording.assertWording;
import static org.personalcontainers.manager.monitoring.health.HealthInputs.PI1;
import static org.personalcontainers.manager.monitoring.health.HealthInputs.PI2;
import static org.personalcontainers.manager.monitoring.health.HealthInputs.PI3;
import static org.personalcontainers.manager.store.Eventually.eventually;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.ManagerHealth;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.manager.control.agents.AgentConnector;
import org.personalcontainers.manager.control.agents.ReadOnlyObserver;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.TlsIdentity;

class ControlPlaneHealthChecksTest {
  private final HealthInputs inputs = HealthInputs.healthy();

  private static ManagerHealth following(Optional<NodeName> leader) {
    return new ManagerHealth("1.0.0", leader, false, Optional.empty());
  }

  private Finding onlyFinding(String summary) {
    assertEquals(List.of(summary), inputs.summary());
    return inputs.findings().getFirst();
  }

  @Test
  void reportsTwoDeadManagersAndTheDeadMountAsOneFinding() {
    inputs
        .unreachable(PI2)
        .unreachable(PI3)
        .withoutLeader()
        .status(PI1, ControlPlaneHealthChecksTest::disconnectMounts);

    Finding finding = onlyFinding("QUORUM_LOST cluster");

    assertEquals(Severity.CRITICAL, finding.severity());
    assertWording(finding.message());
  }

  private static NodeStatus disconnectMounts(NodeStatus status) {
    SortedMap<HostPath, MountStatus> mounts =
        new TreeMap<>(status.mounts().ifKnown().orElseThrow());
    mounts.replaceAll((_, mount) ->
        new MountStatus(mount.source(), MountStatus.Health.DISCONNECTED, mount.tree()));
    return status.toBuilder().mounts(Fact.known(mounts)).build();
  }

  @Test
  void doesNotMentionWorkingVolumeIfOnlyManagersAreDown() {
    inputs.managerUnreachable(PI2).managerUnreachable(PI3).withoutLeader();

    Finding finding = onlyFinding("QUORUM_LOST cluster");

    assertFalse(finding.message().contains("volume"), finding.message());
    assertTrue(finding.remedy().contains("systemctl restart"), finding.remedy());
  }

  @Test
  void describesElectionIfMajorityIsRunning() {
    inputs.unreachable(PI3).manager(PI2, following(Optional.empty())).withoutLeader();

    assertWording(onlyFinding("QUORUM_LOST cluster").message());
  }

  @Test
  void managerThatIsCutOffDoesNotReportLeaderAsDead() {
    inputs.unreachable(PI3).manager(PI2, following(Optional.of(PI3))).withoutLeader();

    assertWording(onlyFinding("MANAGER_UNREACHABLE node/pi1").message());
  }

  @Test
  void reportsStoppedManagerOnRunningNode() {
    inputs.managerUnreachable(PI2);

    assertWording(onlyFinding("MANAGER_UNREACHABLE node/pi2").message());
  }

  @Test
  void reportsManagerThatIsNotYetAMember() {
    inputs.cluster().setRaftMembers(PI1, PI3);

    assertWording(onlyFinding("MANAGER_UNREACHABLE node/pi2").message());
  }

  @Test
  void keepsDamagedLogFindingUntilManagerReportsOtherwise() {
    inputs.manager(PI2, new ManagerHealth("1.0.0", Optional.of(PI1), true, Optional.empty()));
    HealthInputs silent = HealthInputs.healthy().open(onlyFinding("RAFT_LOG_DAMAGED node/pi2"));

    assertEquals(List.of("RAFT_LOG_DAMAGED node/pi2"), silent.summary());
    assertEquals(List.of(), silent.manager(PI2, following(Optional.of(PI1))).summary());
  }

  @Test
  void mixedVersionsBecomeWarningAfterOneDay() {
    inputs.manager(PI2, new ManagerHealth("1.1.0", Optional.of(PI1), false, Optional.empty()));

    Finding finding = onlyFinding("MIXED_VERSIONS cluster");
    assertEquals(Severity.INFO, finding.severity());
    assertWording(finding.message());

    inputs.open(finding.withSince(HealthInputs.NOW.minus(Duration.ofHours(25))));
    assertEquals(Severity.WARNING, onlyFinding("MIXED_VERSIONS cluster").severity());
  }

  /** Uses the error of a real connection, because the check recognizes its text. */
  @Test
  void reportsAgentWithoutCertificate() throws Exception {
    TlsIdentity fresh = TlsIdentity.selfSigned("pi2");
    try (BoundedHttpServer agent =
        BoundedHttpServer.tls(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            () -> ClusterTls.of(fresh),
            ServerLimits.forDaemon(),
            _ -> ServerResponse.noContent())) {
      AgentConnector connector =
          AgentConnector.overTls(
              () -> ClusterTls.of(TlsIdentity.selfSigned("pi1")), _ -> agent.address());
      ReadOnlyObserver observer = new ReadOnlyObserver(connector, System::nanoTime);
      List<NodeSpec> nodes = List.of(NodeSpec.of(PI2, new IpAddress("127.0.0.1")));
      inputs.unreachable(PI2);
      eventually(
          "the handshake",
          () -> {
            Observation observed = Objects.requireNonNull(observer.observe(nodes).get(PI2));
            inputs.cluster().observe(PI2, observed);
            return observed instanceof Observation.Unreachable(_, _, var identity)
                && identity.isPresent();
          });
    }
    inputs
        .cluster()
        .write(
            List.of(
                new DocumentWrite.Put(
                    DocumentName.of("admission", PI2),
                    DocumentWrite.ABSENT,
                    DocumentContent.of("{}"))));

    Finding finding = onlyFinding("NODE_IDENTITY_LOST node/pi2");

    assertTrue(finding.message().contains(fresh.fingerprint().toString()), finding.message());
  }

  @Test
  void doesNotAdviseReplacingTheOnlyManager() {
    HealthInputs single = HealthInputs.of("one-fresh-node");
    single
        .unreachable(HealthInputs.PI1)
        .cluster()
        .observe(
            HealthInputs.PI1,
            new Observation.Unreachable(
                "",
                Duration.ZERO,
                Optional.of(new Observation.IdentityProblem.UnknownKey("ab12"))));
    single
        .cluster()
        .write(
            List.of(
                new DocumentWrite.Put(
                    DocumentName.of("admission", HealthInputs.PI1),
                    DocumentWrite.ABSENT,
                    DocumentContent.of("{}"))));

    String remedy = single.findings().getFirst().remedy();

    assertWording(remedy);
  }
}
