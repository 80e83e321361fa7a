package org.personalcontainers.agent.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.personalcontainers.core.health.ClusterPort.AGENT;
import static org.personalcontainers.core.health.ClusterPort.VXLAN;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.health.PortProber.Result;
import org.personalcontainers.agent.health.PortProber.TcpResult;
import org.personalcontainers.core.health.ClusterPort;

class PortProberTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final ClusterPort GLUSTERD = ClusterPort.tcp(24007);
  private static final List<ClusterPort> LISTENING = List.of(AGENT, GLUSTERD);

  @Test
  void distinguishesOpenAndClosedTcpPorts() throws IOException {
    InetSocketAddress address;
    try (ServerSocket server = new ServerSocket(0, 5, LOOPBACK)) {
      address = new InetSocketAddress(LOOPBACK, server.getLocalPort());
      assertEquals(TcpResult.OPEN, PortProber.tcp(address));
    }
    assertEquals(TcpResult.REFUSED, PortProber.tcp(address));
  }

  @Test
  void udpReplyListsTheListeningPorts() throws IOException {
    try (UdpProbeResponder responder = responder(true)) {
      assertEquals(Optional.of(LISTENING), PortProber.udp(LOOPBACK, responder.address()));
    }
  }

  @Test
  void responderIgnoresUnknownSenders() throws IOException {
    try (UdpProbeResponder responder = responder(false)) {
      assertEquals(Optional.empty(), PortProber.udp(LOOPBACK, responder.address()));
    }
  }

  @Test
  void refusedPortIsBlockedIfTheNodeListensOnIt() {
    Result result =
        Result.of(Map.of(VXLAN, Optional.of(LISTENING)), Map.of(GLUSTERD, TcpResult.REFUSED));

    assertEquals(List.of(GLUSTERD), result.blocked());
  }

  @Test
  void stoppedAgentBlocksNoPort() {
    Result result =
        Result.of(
            Map.of(VXLAN, Optional.empty()),
            Map.of(AGENT, TcpResult.REFUSED, GLUSTERD, TcpResult.OPEN));

    assertEquals(new Result(List.of(GLUSTERD), List.of(), Optional.empty()), result);
  }

  @Test
  void readsOnlyListenersOnClusterPorts(@TempDir Path root) throws IOException {
    Files.writeString(
        Files.createDirectories(root.resolve("proc/net")).resolve("tcp"),
        """
          sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid
           0: 00000000:0016 00000000:0000 0A 00000000:00000000 00:00000000 00000000     0
           1: 00000000:5DC7 00000000:0000 0A 00000000:00000000 00:00000000 00000000     0
           2: 0B01A8C0:1DF7 0C01A8C0:BFFF 01 00000000:00000000 00:00000000 00000000     0
        """);

    assertEquals(List.of(GLUSTERD), List.copyOf(ListeningPorts.read(root)));
  }

  private static UdpProbeResponder responder(boolean accept) throws IOException {
    return new UdpProbeResponder(new InetSocketAddress(LOOPBACK, 0), _ -> accept, () -> LISTENING);
  }
}
