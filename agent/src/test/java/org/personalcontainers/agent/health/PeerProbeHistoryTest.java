package org.personalcontainers.agent.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.core.health.ClusterPort.AGENT;
import static org.personalcontainers.core.health.ClusterPort.VXLAN;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.health.ClusterPort;
import org.personalcontainers.core.health.NetworkHealth.Peer;
import org.personalcontainers.core.health.NetworkHealth.Reachability;
import org.personalcontainers.core.value.NodeName;

class PeerProbeHistoryTest {
  private static final NodeName PI2 = new NodeName("pi2");
  private final PeerProbeHistory history = new PeerProbeHistory();

  @Test
  void reportsAPortAfterItsSecondFailure() {
    probe(0, List.of(AGENT), VXLAN);
    assertEquals(peer(Reachability.REACHABLE), report(1));
    probe(5, List.of(AGENT), VXLAN);
    assertEquals(peer(Reachability.REACHABLE, VXLAN), report(6));
  }

  @Test
  void failuresOfADeadNodeDoNotCountForItsPorts() {
    probe(0, List.of(), AGENT, VXLAN);
    probe(5, List.of(AGENT), VXLAN);

    assertEquals(peer(Reachability.REACHABLE), report(6));
  }

  @Test
  void onlyProbesReceivedDuringTheFailureShowThatThePeerRuns() {
    history.received(nanos(0));
    probe(1, List.of(), AGENT);
    assertEquals(Optional.empty(), report(2));
    probe(6, List.of(), AGENT);
    assertEquals(peer(Reachability.UNREACHABLE), report(7));
    history.received(nanos(8));
    assertEquals(peer(Reachability.INBOUND_ONLY), report(9));
  }

  @Test
  void agentRespondsOnlyIfItAnsweredTheLastUdpProbe() {
    history.add(new PortProber.Result(List.of(AGENT), List.of(), Optional.of(List.of(AGENT))), 0);
    assertTrue(report(1).orElseThrow().agentResponds());
    probe(5, List.of(AGENT), VXLAN);
    assertFalse(report(6).orElseThrow().agentResponds());
  }

  @Test
  void omitsAnOldResult() {
    probe(0, List.of(AGENT));

    assertEquals(Optional.empty(), report(21));
  }

  @Test
  void tenRoundsCoverFiftyNodes() {
    List<NodeName> peers = IntStream.range(0, 49).mapToObj(i -> new NodeName("n" + i)).toList();

    List<NodeName> probed =
        LongStream.range(7, 17)
            .mapToObj(round -> NetworkMonitor.schedule(peers, round))
            .flatMap(List::stream)
            .toList();

    assertEquals(50, probed.size());
    assertEquals(49, probed.stream().distinct().count());
  }

  private void probe(int second, List<ClusterPort> open, ClusterPort... blocked) {
    history.add(new PortProber.Result(open, List.of(blocked), Optional.empty()), nanos(second));
  }

  private Optional<Peer> report(int second) {
    return history.report(PI2, nanos(second));
  }

  private static Optional<Peer> peer(Reachability reachability, ClusterPort... blocked) {
    return Optional.of(new Peer(PI2, reachability, List.of(blocked), false));
  }

  private static long nanos(int seconds) {
    return TimeUnit.SECONDS.toNanos(seconds);
  }
}
