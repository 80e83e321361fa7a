package org.personalcontainers.lab.sim.world;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.lab.sim.world.GlusterFiles.PeerEntry;
import org.personalcontainers.lab.sim.world.Glusterd.Link.LinkState;

/** A pool-wide command issued to one machine's glusterd. */
final class GlusterTransaction {
  /**
   * A command that involves a peer that has just become unreachable hangs this long and then fails.
   */
  private static final long HANG_DURATION = 120_000;

  private final World world;
  private final Machine machine;

  GlusterTransaction(World world, Machine machine) {
    this.world = world;
    this.machine = machine;
  }

  /** Returns the failure that any command would get now. */
  Optional<DaemonResult> findBlocker() {
    List<Machine> others = participants();
    boolean busy =
        machine.glusterd().isBusy() || others.stream().anyMatch(other -> other.glusterd().isBusy());
    if (busy) {
      return Optional.of(
          new DaemonResult.Busy(
              "Another transaction is in progress. Please try again after some time."));
    }
    if (machine.glusterd().hangs()) {
      occupy(HANG_DURATION);
      return Optional.of(new DaemonResult.Indeterminate("Error : Request timed out"));
    }
    return Optional.empty();
  }

  /** Blocks other commands for this time. */
  void occupy(long milliseconds) {
    machine.addElapsed(milliseconds);
    lock(milliseconds);
  }

  void lock(long milliseconds) {
    machine.glusterd().lockFor(milliseconds);
    participants().forEach(other -> other.glusterd().lockFor(milliseconds));
  }

  /** Returns the connected peers. Rejected and detached peers do not take part. */
  List<Machine> participants() {
    List<Machine> peers = new ArrayList<>();
    for (Map.Entry<PeerId, PeerEntry> entry : machine.disks().gluster.peers().entrySet()) {
      Machine other = connectedPeer(machine, entry.getKey(), entry.getValue());
      if (other != null) {
        peers.add(other);
      }
    }
    return peers;
  }

  @Nullable Machine connectedPeer(PeerId peer, PeerEntry peerEntry) {
    return connectedPeer(machine, peer, peerEntry);
  }

  private @Nullable Machine connectedPeer(Machine from, PeerId peer, PeerEntry peerEntry) {
    boolean connected =
        peerEntry.state() == GlusterPeer.State.IN_CLUSTER
            && from.glusterd().link(peer).reported() == LinkState.UP;
    Machine other = connected ? world.pools().remote(from, peerEntry.hostname()) : null;
    return other != null
            && other.disks().gluster.self().equals(peer)
            && acceptsCommandsFrom(other, from)
        ? other
        : null;
  }

  /** A daemon ignores commands from a node that is not in its own peer list. */
  private static boolean acceptsCommandsFrom(Machine other, Machine from) {
    return other.disks().gluster.peers().containsKey(from.disks().gluster.self());
  }

  /** Returns the UUID that the machine has for this name, including its own name. */
  static Optional<PeerId> peer(Machine from, NodeName name) {
    GlusterFiles files = from.disks().gluster;
    if (from.name().equals(name)) {
      return Optional.of(files.self());
    }
    return files.peers().entrySet().stream()
        .filter(entry -> entry.getValue().hostname().equals(name))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Returns true if the machine's daemon reports the named node as a connected peer. */
  boolean isConnected(Machine from, NodeName name) {
    if (from.name().equals(name)) {
      return true;
    }
    Optional<PeerId> peer = peer(from, name);
    return peer.isPresent() && connectedPeer(from, peer.get(), peerEntry(from, peer.get())) != null;
  }

  private static PeerEntry peerEntry(Machine from, PeerId peer) {
    PeerEntry peerEntry = from.disks().gluster.peers().get(peer);
    if (peerEntry == null) {
      throw new IllegalStateException(from.name() + " has no peer " + peer);
    }
    return peerEntry;
  }
}
