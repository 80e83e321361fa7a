package org.personalcontainers.lab.sim.world;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.lab.sim.world.GlusterFiles.Definition;
import org.personalcontainers.lab.sim.world.GlusterFiles.PeerEntry;
import org.personalcontainers.lab.sim.world.Glusterd.Link;
import org.personalcontainers.lab.sim.world.Glusterd.Link.LinkState;

/** Simulates how Gluster daemons connect, detect failures and synchronize their volumes. */
final class GlusterPools {
  private static final long HANDSHAKE_DELAY = 1_500;

  private static final long CONNECTION_RESET_DELAY = 100;

  /** An unreachable peer is detected after 20 to 25 s. */
  private static final long PEER_TIMEOUT = 22_000;

  private final World world;

  GlusterPools(World world) {
    this.world = world;
  }

  void settle() {
    for (Machine machine : world.all()) {
      if (machine.glusterd().isUp()) {
        SortedMap<PeerId, PeerEntry> peers = machine.disks().gluster.peers();
        machine.glusterd().retainLinks(peers.keySet());
        peers.forEach((peer, peerEntry) -> settle(machine, peer, peerEntry));
      }
    }
  }

  private void settle(Machine machine, PeerId peer, PeerEntry peerEntry) {
    Link link = machine.glusterd().link(peer);
    LinkState actual =
        remote(machine, peerEntry.hostname()) == null ? LinkState.DOWN : LinkState.UP;
    if (link.actual() == actual) {
      return;
    }
    long change = link.change(actual);
    machine.later(
        actual == LinkState.UP ? HANDSHAKE_DELAY : detectionDelay(machine, peerEntry),
        () -> {
          if (machine.glusterd().isUp() && link.isCurrent(change)) {
            detect(machine, peer, link);
          }
        });
  }

  /** If the machine is reachable, it resets the connection to its stopped daemon. */
  private long detectionDelay(Machine machine, PeerEntry peerEntry) {
    Machine other = machine.resolve(peerEntry.hostname());
    return other != null && world.connected(machine, other) ? CONNECTION_RESET_DELAY : PEER_TIMEOUT;
  }

  private void detect(Machine machine, PeerId peer, Link link) {
    link.report(link.actual());
    if (link.actual() == LinkState.UP) {
      handshake(machine, peer);
    }
    world.changed();
  }

  /** Returns the remote machine if both sides are up and can resolve and reach each other. */
  @Nullable Machine remote(Machine machine, NodeName hostname) {
    Machine other = machine.resolve(hostname);
    boolean reachable =
        other != null
            && other != machine
            && other.glusterd().isUp()
            && !other.glusterd().hasInterruptedHandshake()
            && !machine.glusterd().hasInterruptedHandshake()
            && world.glusterConnected(machine, other)
            && other.resolve(machine.name()) == machine;
    return reachable ? other : null;
  }

  /** Two newly connected daemons exchange their UUIDs and volume definitions. */
  void handshake(Machine machine, PeerId peer) {
    PeerEntry peerEntry = machine.disks().gluster.peers().get(peer);
    if (peerEntry == null) {
      return;
    }
    Machine other = remote(machine, peerEntry.hostname());
    if (other == null) {
      return;
    }
    if (!other.disks().gluster.self().equals(peer)) {
      handleUuidMismatch(machine, peer);
      return;
    }
    PeerId self = machine.disks().gluster.self();
    if (peerEntry.state() == GlusterPeer.State.JOINING && other.disks().gluster.isPristine()) {
      introduce(machine, other);
    }
    if (!other.disks().gluster.peers().containsKey(self)) {
      setPeerState(machine, peer, GlusterPeer.State.REJECTED);
    } else if (conflict(machine.disks().gluster, other.disks().gluster)) {
      setPeerState(machine, peer, GlusterPeer.State.REJECTED);
      setPeerState(other, self, GlusterPeer.State.REJECTED);
    } else {
      acceptPeers(machine, other);
    }
  }

  /**
   * The name now has another UUID. A daemon checks that only if it has not accepted the peer since
   * its start.
   */
  private static void handleUuidMismatch(Machine machine, PeerId peer) {
    if (!machine.glusterd().hasAccepted(peer)) {
      setPeerState(machine, peer, GlusterPeer.State.REJECTED);
    }
  }

  /** Resumes an interrupted probe. */
  private static void introduce(Machine machine, Machine other) {
    PeerEntry peerEntry = new PeerEntry(machine.name(), GlusterPeer.State.JOINING);
    other.disks().gluster = other.disks().gluster.with(machine.disks().gluster.self(), peerEntry);
  }

  private static void setPeerState(Machine machine, PeerId peer, GlusterPeer.State state) {
    GlusterFiles files = machine.disks().gluster;
    PeerEntry peerEntry = files.peers().get(peer);
    if (peerEntry != null
        && peerEntry.state() != state
        && peerEntry.state() != GlusterPeer.State.HANDSHAKE_INTERRUPTED) {
      machine.disks().gluster = files.with(peer, new PeerEntry(peerEntry.hostname(), state));
    }
  }

  /** Returns true if a volume has the same version but a different definition. */
  private static boolean conflict(GlusterFiles one, GlusterFiles other) {
    return one.volumes().entrySet().stream()
        .anyMatch(entry -> {
          Definition remoteDefinition = other.volumes().get(entry.getKey());
          return remoteDefinition != null
              && remoteDefinition.version() == entry.getValue().version()
              && !remoteDefinition.equals(entry.getValue());
        });
  }

  private void acceptPeers(Machine machine, Machine other) {
    setPeerState(machine, other.disks().gluster.self(), GlusterPeer.State.IN_CLUSTER);
    setPeerState(other, machine.disks().gluster.self(), GlusterPeer.State.IN_CLUSTER);
    learnVolumes(machine, other.disks().gluster);
    learnVolumes(other, machine.disks().gluster);
    learnPeers(machine, other.disks().gluster);
    learnPeers(other, machine.disks().gluster);
    machine.glusterd().acceptPeer(other.disks().gluster.self());
    other.glusterd().acceptPeer(machine.disks().gluster.self());
    machine.glusterd().onPeerConnected();
    other.glusterd().onPeerConnected();
    broadcastPeers(machine);
    broadcastPeers(other);
  }

  /** The higher version of a volume definition wins. */
  private static void learnVolumes(Machine machine, GlusterFiles other) {
    for (Map.Entry<VolumeName, Definition> entry : other.volumes().entrySet()) {
      Definition local = machine.disks().gluster.volumes().get(entry.getKey());
      if (local == null || local.version() < entry.getValue().version()) {
        machine.disks().gluster = machine.disks().gluster.with(entry.getKey(), entry.getValue());
        machine.glusterd().stopStrayBricks();
        machine.glusterd().startBricks();
      }
    }
  }

  private static void learnPeers(Machine machine, GlusterFiles other) {
    GlusterFiles local = machine.disks().gluster;
    TreeMap<PeerId, PeerEntry> merged = new TreeMap<>(local.peers());
    other.peers().forEach((peer, peerEntry) -> merged.putIfAbsent(peer, peerEntry));
    merged.remove(local.self());
    if (merged.size() > local.peers().size()) {
      merged.replaceAll((peer, peerEntry) ->
          local.peers().containsKey(peer)
              ? peerEntry
              : new PeerEntry(peerEntry.hostname(), GlusterPeer.State.JOINING));
      machine.disks().gluster = new GlusterFiles(local.self(), merged, local.volumes());
    }
  }

  /** Both sides immediately announce a newly accepted peer to all other peers. */
  private void broadcastPeers(Machine machine) {
    GlusterFiles files = machine.disks().gluster;
    new GlusterTransaction(world, machine)
        .participants()
        .forEach(other -> learnPeers(other, files));
  }
}
