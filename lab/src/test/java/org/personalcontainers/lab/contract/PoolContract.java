package org.personalcontainers.lab.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.volume.PeerId;

/** The peering behavior that the simulated and the real Gluster share. */
abstract class PoolContract extends PortContract {
  /** Stops the node's glusterd as if it were in the middle of a handshake with the peer. */
  abstract void interruptHandshake(NodePorts node, PeerId peer);

  final PeerId self(NodePorts node) {
    return awaitKnown(node.gluster()::pool).self();
  }

  final boolean isConnectedPeer(NodePorts from, PeerId peer) {
    return from.gluster()
        .pool()
        .ifKnown()
        .map(pool -> pool.peers().get(peer))
        .filter(p -> p.connection() == GlusterPeer.Connection.CONNECTED)
        .filter(p -> p.state() == GlusterPeer.State.IN_CLUSTER)
        .isPresent();
  }

  final List<NodePorts> pool(int count) {
    List<NodePorts> nodes = nodes().fresh(count);
    writeHosts(nodes);
    nodes.forEach(node -> assertDone(node.host()::configureGlusterd));
    NodePorts first = nodes.getFirst();
    nodes.stream().skip(1).forEach(node -> assertDone(() -> first.gluster().probe(node.name())));
    awaitFullyConnected(nodes);
    return nodes;
  }

  final void awaitFullyConnected(List<NodePorts> nodes) {
    for (NodePorts from : nodes) {
      for (NodePorts to : nodes) {
        PeerId peer = self(to);
        eventually(() -> from.equals(to) || isConnectedPeer(from, peer));
      }
    }
  }

  @Test
  void freshDaemonHasNoPeersAndKeepsItsUuid() {
    NodePorts node = nodes().fresh(1).getFirst();
    PeerId self = self(node);
    assertTrue(awaitKnown(node.gluster()::pool).peers().isEmpty());
    assertTrue(awaitKnown(node.gluster()::volumes).isEmpty());
    nodes().powerOff(node);
    nodes().boot(node);
    assertEquals(self, self(node));
  }

  @Test
  void probeFailsWithoutHostsEntry() {
    List<NodePorts> nodes = nodes().fresh(2);
    assertRejected(() -> nodes.get(0).gluster().probe(nodes.get(1).name()));
    assertTrue(awaitKnown(nodes.get(0).gluster()::pool).peers().isEmpty());
  }

  @Test
  void poolMembersKnowEachOtherByName() {
    List<NodePorts> nodes = pool(3);
    NodePorts third = nodes.get(2);
    assertEquals(
        nodes.get(1).name().value(),
        require(awaitKnown(third.gluster()::pool).peers(), self(nodes.get(1))).hostname());
    assertDone(() -> nodes.get(0).gluster().probe(third.name()));
    assertDone(() -> nodes.get(0).gluster().probe(nodes.get(0).name()));
    assertEquals(2, awaitKnown(nodes.get(0).gluster()::pool).peers().size());
  }

  @Test
  void rejectsProbeFromOutsideThePool() {
    List<NodePorts> nodes = nodes().fresh(3);
    writeHosts(nodes);
    assertDone(() -> nodes.get(0).gluster().probe(nodes.get(1).name()));
    assertRejected(() -> nodes.get(2).gluster().probe(nodes.get(0).name()));
    assertTrue(awaitKnown(nodes.get(2).gluster()::pool).peers().isEmpty());
  }

  @Test
  void restoresUuidOnlyWithoutPeers() {
    List<NodePorts> nodes = nodes().fresh(2);
    writeHosts(nodes);
    PeerId expected = new PeerId("0dc682b4-eb30-437c-b927-431fa8193e00");
    assertDone(() -> nodes.get(0).gluster().restore(expected));
    assertEquals(expected, self(nodes.get(0)));
    assertDone(() -> nodes.get(0).gluster().probe(nodes.get(1).name()));
    assertRejected(
        () -> nodes.get(0).gluster().restore(new PeerId("2fcf2256-7bb1-446d-93da-1f965a39abb5")));
  }

  @Test
  void interruptedHandshakeStallsUntilCompleted() {
    List<NodePorts> nodes = pool(3);
    NodePorts third = nodes.get(2);
    PeerId first = self(nodes.getFirst());
    interruptHandshake(third, first);
    eventually(
        () -> peerState(third, first).equals(Optional.of(GlusterPeer.State.HANDSHAKE_INTERRUPTED)));
    assertDone(() -> third.gluster().completeHandshake(first));
    awaitFullyConnected(nodes);
  }

  private static Optional<GlusterPeer.State> peerState(NodePorts node, PeerId peer) {
    return node.gluster()
        .pool()
        .ifKnown()
        .flatMap(pool -> Optional.ofNullable(pool.peers().get(peer)))
        .map(GlusterPeer::state);
  }
}
