package org.personalcontainers.lab.sim.world;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.core.volume.VolumeId;

/** The on-disk state of glusterd: its UUID, its peers and its volumes. */
record GlusterFiles(
    PeerId self, SortedMap<PeerId, PeerEntry> peers, SortedMap<VolumeName, Definition> volumes) {
  /** The state of a disk on which glusterd has never run. */
  static final GlusterFiles NONE =
      new GlusterFiles(new PeerId("none"), new TreeMap<>(), new TreeMap<>());

  GlusterFiles {
    peers = SortedCopies.copy(peers);
    volumes = SortedCopies.copy(volumes);
  }

  /** A peer's entry in the local peer list. */
  record PeerEntry(NodeName hostname, GlusterPeer.State state) {}

  /**
   * One brick of a volume.
   *
   * @param path the location's path, cached because it is read often
   */
  record BrickEntry(PeerId host, BrickLocation location, HostPath path) {
    static BrickEntry at(PeerId host, BrickLocation location) {
      return new BrickEntry(host, location, location.path());
    }
  }

  /** A volume definition. If two differ, the higher version wins. */
  record Definition(
      VolumeId id,
      long version,
      GlusterVolume.State state,
      int arbiters,
      List<BrickEntry> bricks,
      SortedMap<String, String> options) {
    Definition {
      bricks = List.copyOf(bricks);
      options = SortedCopies.copy(options);
    }

    boolean isArbiter(BrickEntry brick) {
      return bricks.indexOf(brick) >= bricks.size() - arbiters;
    }

    Definition started() {
      return new Definition(
          id, version + 1, GlusterVolume.State.STARTED, arbiters, bricks, options);
    }

    Definition stopped() {
      return new Definition(
          id, version + 1, GlusterVolume.State.STOPPED, arbiters, bricks, options);
    }

    Definition with(SortedMap<String, String> updated) {
      TreeMap<String, String> all = new TreeMap<>(options);
      all.putAll(updated);
      return new Definition(id, version + 1, state, arbiters, bricks, all);
    }

    Definition withBricks(List<BrickEntry> newBricks, int newArbiters) {
      return new Definition(id, version + 1, state, newArbiters, newBricks, options);
    }

    Definition with(BrickEntry old, BrickEntry replacement) {
      List<BrickEntry> replaced =
          bricks.stream().map(brick -> brick.equals(old) ? replacement : brick).toList();
      return new Definition(id, version + 1, state, arbiters, replaced, options);
    }
  }

  /** Returns true if there are no peers and no volumes. */
  boolean isPristine() {
    return peers.isEmpty() && volumes.isEmpty();
  }

  GlusterFiles withUuid(PeerId identity) {
    return new GlusterFiles(identity, peers, volumes);
  }

  GlusterFiles with(PeerId peer, PeerEntry entry) {
    TreeMap<PeerId, PeerEntry> updated = new TreeMap<>(peers);
    updated.put(peer, entry);
    return new GlusterFiles(self, updated, volumes);
  }

  GlusterFiles without(VolumeName name) {
    TreeMap<VolumeName, Definition> remaining = new TreeMap<>(volumes);
    remaining.remove(name);
    return new GlusterFiles(self, peers, remaining);
  }

  GlusterFiles with(VolumeName name, Definition definition) {
    TreeMap<VolumeName, Definition> updated = new TreeMap<>(volumes);
    updated.put(name, definition);
    return new GlusterFiles(self, peers, updated);
  }
}
