package org.personalcontainers.manager.monitoring.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.personalcontainers.core.health.ClusterPort.AGENT;
import static org.personalcontainers.core.health.ClusterPort.VXLAN;
import static org.personalcontainers.manager.monitoring.health.GoldenWording.assertWording;
import static org.personalcontainers.manager.monitoring.health.HealthInputs.PI1;
import static org.personalcontainers.manager.monitoring.health.HealthInputs.PI2;
import static org.personalcontainers.manager.monitoring.health.HealthInputs.PI3;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.health.ClusterPort;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.NetworkHealth;
import org.personalcontainers.core.health.NetworkHealth.Peer;
import org.personalcontainers.core.health.NetworkHealth.Reachability;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.state.BlockVolumeFixture;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;
import org.personalcontainers.manager.monitoring.health.node.NetworkHealthCheck;

class NetworkHealthCheckTest {
  private final HealthInputs inputs =
      HealthInputs.healthy()
          .network(PI1, peers(reaches(PI2), reaches(PI3)))
          .network(PI2, peers(reaches(PI1), reaches(PI3)))
          .network(PI3, peers(reaches(PI1), reaches(PI2)));

  @Test
  void namesAllBlockedPortsOfANodeInOneFinding() {
    inputs.network(PI1, peers(reaches(PI2, VXLAN, ClusterPort.tcp(24050))));
    inputs.network(PI3, peers(reaches(PI2, VXLAN)));

    assertWording(onlyFinding("PORT_BLOCKED node/pi2").message());
    assertWording(inputs.findings().getFirst().remedy());
  }

  @Test
  void ignoresOnlyTheBrickPortsOfAFencedNode() {
    BlockVolumeFixture fixture = new BlockVolumeFixture();
    fixture.record(BlockVolumeFixture.HOLDER, PI3);
    ClusterPort brick = ClusterPort.tcp(24050);
    HealthInput input =
        HealthInputs.of(fixture.cluster())
            .network(PI1, peers(reaches(PI2, brick), reaches(PI3, ClusterPort.tcp(24051))))
            .build();
    FindingCollector findings = new FindingCollector(input.now());

    new NetworkHealthCheck().check(input, findings);

    assertEquals(
        List.of(EventSubject.node(PI2)), findings.all().stream().map(Finding::subject).toList());
  }

  @Test
  void attributesAnOutgoingBlockToTheSender() {
    inputs.network(PI2, peers(reaches(PI1, VXLAN), reaches(PI3, VXLAN)));

    assertWording(onlyFinding("PORT_BLOCKED node/pi2").message());
  }

  @Test
  void reportsAPortThatIsBlockedEverywhereOnce() {
    inputs.network(PI1, peers(reaches(PI2, VXLAN), reaches(PI3, VXLAN)));
    inputs.network(PI2, peers(reaches(PI1, VXLAN), reaches(PI3, VXLAN)));
    inputs.network(PI3, peers(reaches(PI1, VXLAN), reaches(PI2, VXLAN)));

    assertWording(onlyFinding("PORT_BLOCKED cluster").message());
  }

  @Test
  void reportsABlockedAgentPortInsteadOfAnUnreachableNode() {
    inputs.unreachable(PI2).network(PI3, peers(reaches(PI2, AGENT)));

    assertEquals(List.of("PORT_BLOCKED node/pi2"), inputs.summary());
  }

  @Test
  void frozenAgentWithFullConnectionQueueIsNoBlockedPort() {
    List<ClusterPort> failed = new ArrayList<>(ClusterPort.ALL_UDP);
    failed.add(AGENT);
    inputs
        .unreachable(PI2)
        .network(PI3, peers(new Peer(PI2, Reachability.REACHABLE, failed, false)));

    assertEquals(List.of("AGENT_UNRESPONSIVE node/pi2"), inputs.summary());
  }

  @Test
  void probeFromBeforeAPowerCutDoesNotShowThatTheNodeRuns() {
    assertEquals(List.of("NODE_UNREACHABLE node/pi2"), inputs.unreachable(PI2).summary());
  }

  @Test
  void namesNewAddressOfUnreachableNode() {
    Peer moved =
        fails(PI2, Reachability.UNREACHABLE)
            .withOtherAddresses(List.of(new IpAddress("192.168.1.99")));
    inputs.unreachable(PI2).network(PI1, peers(moved)).network(PI3, peers(moved));

    assertEquals(
        "Node pi2 does not respond, because its address has changed from 192.168.1.12 to 192.168.1.99.",
        onlyFinding("NODE_UNREACHABLE node/pi2").message());
  }

  @Test
  void ignoresUdpProbesOfANodeThatCannotAnswerThem() {
    inputs.network(PI1, peers(reaches(PI2, VXLAN)));
    inputs.network(PI2, new NetworkHealth(false, List.of()));

    assertEquals(List.of(), inputs.summary());
  }

  @Test
  void ignoresANodeThatTheManagedFirewallDoesNotAllowYet() {
    inputs.network(PI1, peers(reaches(PI2, VXLAN)));
    inputs.status(
        PI2,
        status ->
            status.withHost(
                status
                    .host()
                    .map(host -> host.toBuilder().firewall(Optional.of(new TreeSet<>())).build())));

    assertEquals(List.of(), inputs.summary());
  }

  @Test
  void leavesADeadNodeToTheNodeCheck() {
    inputs.unreachable(PI2);
    inputs.network(PI1, peers(fails(PI2, Reachability.UNREACHABLE), reaches(PI3)));
    inputs.network(PI3, peers(fails(PI2, Reachability.UNREACHABLE), reaches(PI1)));

    assertEquals(List.of("NODE_UNREACHABLE node/pi2"), inputs.summary());
  }

  @Test
  void namesBothNodesAndTheDirectionOfAOneWayLoss() {
    inputs.network(PI2, peers(fails(PI3, Reachability.INBOUND_ONLY)));
    inputs.network(PI3, peers(fails(PI2, Reachability.UNREACHABLE)));

    assertWording(onlyFinding("NETWORK_PARTITION node/pi3").message());
  }

  @Test
  void reportsAPartitionIfOnlyAThirdNodeReachesTheNode() {
    inputs.unreachable(PI2).network(PI1, peers(fails(PI2, Reachability.UNREACHABLE)));

    assertEquals(List.of("NETWORK_PARTITION node/pi2"), inputs.summary());
  }

  @Test
  void attributesSeveralBrokenLinksToTheirCommonNode() {
    inputs.network(PI2, peers(fails(PI1, Reachability.INBOUND_ONLY)));
    inputs.network(PI3, peers(fails(PI1, Reachability.INBOUND_ONLY)));

    assertEquals(List.of("NETWORK_PARTITION node/pi1"), inputs.summary());
  }

  @Test
  void blockedPortDoesNotHideSwarmWithoutLeader() {
    inputs.network(PI1, peers(reaches(PI2, VXLAN)));
    inputs.network(PI2, peers());
    assertEquals(List.of("PORT_BLOCKED node/pi2"), inputs.summary());

    inputs.statuses(status -> status.withCluster(Fact.unknown("the swarm has no leader")));
    assertEquals(List.of("PORT_BLOCKED node/pi2", "SWARM_UNAVAILABLE cluster"), inputs.summary());
  }

  @Test
  void advisesIfNodeCannotAnswerUdpProbes() {
    inputs.network(PI2, new NetworkHealth(false, List.of(reaches(PI1))));

    assertEquals(List.of("UDP_NOT_CHECKED node/pi2"), inputs.summary());
    assertEquals(Severity.INFO, inputs.findings().getFirst().severity());
  }

  private Finding onlyFinding(String summary) {
    assertEquals(List.of(summary), inputs.summary());
    return inputs.findings().getFirst();
  }

  private static NetworkHealth peers(Peer... peers) {
    return new NetworkHealth(true, List.of(peers));
  }

  private static Peer reaches(NodeName node, ClusterPort... blocked) {
    return new Peer(node, Reachability.REACHABLE, List.of(blocked), true);
  }

  private static Peer fails(NodeName node, Reachability reachability) {
    return new Peer(node, reachability, List.of(), false);
  }
}
