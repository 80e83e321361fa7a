package org.personalcontainers.lab.sim.world;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.lab.sim.world.GlusterFiles.PeerEntry;
import org.personalcontainers.lab.sim.world.Glusterd.Link.LinkState;

/** Simulates the commands that make a machine join or rejoin a pool. */
final class PeerCommands {
  private static final long DNS_TIMEOUT = 40_000;
  private static final long CONNECT_TIMEOUT = 3_200;
  private static final long PROBE_DURATION = 770;
  private static final long RESTART_DURATION = 5_000;

  private final World world;
  private final Machine machine;

  PeerCommands(World world, Machine machine) {
    this.world = world;
    this.machine = machine;
  }

  DaemonResult probe(NodeName peer) {
    Machine other = machine.resolve(peer);
    if (other == machine || isKnown(peer)) {
      return new DaemonResult.Done();
    }
    if (other == null) {
      machine.addElapsed(DNS_TIMEOUT);
      return notConnected();
    }
    if (!world.glusterConnected(machine, other)
        || !other.glusterd().isUp()
        || other.glusterd().hasInterruptedHandshake()) {
      machine.addElapsed(CONNECT_TIMEOUT);
      return notConnected();
    }
    Optional<DaemonResult> blocker = new GlusterTransaction(world, machine).findBlocker();
    return blocker.orElseGet(() -> addPeer(peer, other));
  }

  private static DaemonResult notConnected() {
    return new DaemonResult.Rejected("Probe returned with Transport endpoint is not connected");
  }

  /** A name in the peer list counts as known, whichever machine has it now. */
  private boolean isKnown(NodeName peer) {
    return GlusterTransaction.peer(machine, peer).isPresent();
  }

  private DaemonResult addPeer(NodeName peer, Machine other) {
    GlusterFiles remoteFiles = other.disks().gluster;
    boolean unknownToRemote = !remoteFiles.peers().containsKey(machine.disks().gluster.self());
    if (unknownToRemote && !remoteFiles.isPristine()) {
      return new DaemonResult.Rejected(
          peer + " is either already part of another cluster or having volumes configured");
    }
    machine.addElapsed(PROBE_DURATION);
    machine.glusterd().startHandshake(other.glusterd());
    machine.effect("peer " + peer, () -> storePeer(machine, remoteFiles.self(), peer));
    PeerId self = machine.disks().gluster.self();
    machine.effect(
        "peer known to " + peer,
        () -> {
          storePeer(other, self, machine.name());
          machine.glusterd().finishHandshake();
        });
    machine.effect("handshake with " + peer, () -> connectPeers(other));
    return new DaemonResult.Done();
  }

  /** A UUID has one name. Probing it under another name renames the peer. */
  private static void storePeer(Machine machine, PeerId peer, NodeName name) {
    GlusterFiles files = machine.disks().gluster;
    PeerEntry peerEntry = files.peers().get(peer);
    GlusterPeer.State state = peerEntry == null ? GlusterPeer.State.JOINING : peerEntry.state();
    machine.disks().gluster = files.with(peer, new PeerEntry(name, state));
  }

  /** The two stay disconnected if the other machine cannot resolve this one's name. */
  private void connectPeers(Machine other) {
    if (world.pools().remote(machine, other.name()) != other) {
      return;
    }
    PeerId remoteId = other.disks().gluster.self();
    PeerId localId = machine.disks().gluster.self();
    connect(machine, remoteId);
    connect(other, localId);
    world.pools().handshake(machine, remoteId);
  }

  private static void connect(Machine machine, PeerId peer) {
    Glusterd.Link link = machine.glusterd().link(peer);
    link.change(LinkState.UP);
    link.report(LinkState.UP);
  }

  DaemonResult detach(NodeName name) {
    GlusterTransaction transaction = new GlusterTransaction(world, machine);
    return GlusterTransaction.peer(machine, name)
        .map(peer ->
            transaction.findBlocker().orElseGet(() -> detach(peer, transaction.participants())))
        .orElseGet(DaemonResult.Done::new);
  }

  /** Only the connected peers learn of it. The detached peer drops its peers and volumes. */
  private DaemonResult detach(PeerId peer, List<Machine> participants) {
    if (machine.disks().gluster.volumes().values().stream()
        .flatMap(definition -> definition.bricks().stream())
        .anyMatch(brick -> brick.host().equals(peer))) {
      return new DaemonResult.Rejected("Peer hosts one or more bricks");
    }
    machine.effect(
        "detach of peer " + peer,
        () -> {
          removePeer(machine, peer);
          participants.forEach(member -> removePeer(member, peer));
        });
    return new DaemonResult.Done();
  }

  private static void removePeer(Machine member, PeerId peer) {
    GlusterFiles files = member.disks().gluster;
    member.disks().gluster =
        files.self().equals(peer)
            ? GlusterFiles.NONE.withUuid(peer)
            : new GlusterFiles(
                files.self(), SortedCopies.without(files.peers(), peer), files.volumes());
  }

  DaemonResult restore(PeerId identity) {
    GlusterFiles files = machine.disks().gluster;
    if (files.self().equals(identity)) {
      return new DaemonResult.Done();
    }
    if (!files.isPristine()) {
      return new DaemonResult.Rejected("cannot change the UUID: glusterd has peers or volumes");
    }
    machine.addElapsed(RESTART_DURATION);
    machine.effect(
        "UUID " + identity,
        () -> {
          machine.disks().gluster = files.withUuid(identity);
          machine.glusterd().restart();
        });
    return new DaemonResult.Done();
  }

  DaemonResult completeHandshake(PeerId peer) {
    GlusterFiles files = machine.disks().gluster;
    PeerEntry peerEntry = files.peers().get(peer);
    if (peerEntry == null) {
      return new DaemonResult.Indeterminate("no peer file for " + peer);
    }
    machine.addElapsed(RESTART_DURATION);
    machine.effect(
        "completion of the handshake with " + peer,
        () -> {
          machine.disks().gluster =
              files.with(peer, new PeerEntry(peerEntry.hostname(), GlusterPeer.State.IN_CLUSTER));
          machine.glusterd().restart();
        });
    return new DaemonResult.Done();
  }

  DaemonResult reset() {
    if (machine.disks().gluster.isPristine()) {
      return new DaemonResult.Done();
    }
    machine.addElapsed(RESTART_DURATION);
    machine.effect(
        "reset of the pool state",
        () -> {
          machine.disks().gluster = GlusterFiles.NONE.withUuid(machine.disks().gluster.self());
          machine.glusterd().restart();
        });
    return new DaemonResult.Done();
  }
}
