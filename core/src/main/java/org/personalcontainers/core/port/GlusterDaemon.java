package org.personalcontainers.core.port;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.PeerId;

/**
 * A node's Gluster daemon. Every call blocks for a bounded time. Daemon failures are reported in
 * the result and never thrown. Operations are idempotent and return Done if there is nothing to do.
 * A pool runs one transaction at a time; a concurrent one returns Busy.
 */
public interface GlusterDaemon {
  Fact<GlusterPool> pool();

  Fact<SortedMap<VolumeName, GlusterVolume>> volumes();

  /**
   * Adds a node to this node's pool. Rejected if that node is in another pool. A node whose UUID
   * was restored rejoins its pool by probing a member.
   */
  DaemonResult probe(NodeName peer);

  /**
   * Sets the UUID of this daemon, which must have no peers and no volumes. Its pool accepts it
   * again only after it probes a member.
   */
  DaemonResult restore(PeerId uuid);

  /**
   * Completes an interrupted handshake by marking the peer as a pool member and restarting this
   * daemon. The two daemons then synchronize as after any start. Volumes and bricks are not
   * changed.
   */
  DaemonResult completeHandshake(PeerId peer);

  /**
   * Clears this daemon's peers and volumes and restarts it. Its UUID and its bricks are kept. It
   * remains a member of its pool, and rejoins by probing another member.
   */
  DaemonResult reset();

  /**
   * Kills this node's mount clients and self-heal daemon. They would keep using the bricks of a
   * volume definition that this daemon no longer has.
   */
  DaemonResult killClients();

  /**
   * Creates a volume and sets its options. Rejected unless all peers are connected to all brick
   * nodes, or if a brick directory has another volume's volume-id xattr, which even a failed
   * creation leaves behind.
   */
  DaemonResult create(
      VolumeName volume,
      List<BrickLocation> bricks,
      int arbiters,
      SortedMap<String, String> options);

  /**
   * Creates a volume whose only brick is a directory on this node. The directory keeps its files.
   */
  DaemonResult createFromDirectory(VolumeName volume, BrickLocation directory);

  /** Stops a volume and its bricks. Rejected if the volume is not started. */
  DaemonResult stop(VolumeName volume);

  /** Deletes a volume that is not started. The bricks keep their volume-id xattr. */
  DaemonResult delete(VolumeName volume);

  DaemonResult set(VolumeName volume, SortedMap<String, String> options);

  /**
   * Starts a volume. Also starts the stopped bricks of a started volume, and sets the volume-id
   * xattr on bricks that lack it.
   */
  DaemonResult start(VolumeName volume);

  /**
   * Starts only this node's brick of a started volume by restarting the daemon, which sets no
   * xattrs. The brick starts once the daemon has connected to a peer.
   */
  DaemonResult startLocalBrick(VolumeName volume);

  /**
   * Replaces a brick with an empty one.
   *
   * @param oldHost the name or address by which the pool knows the old brick's node
   */
  DaemonResult replace(
      VolumeName volume, String oldHost, BrickLocation oldBrick, BrickLocation newBrick);

  /**
   * Adds empty bricks as further replicas. Rejected if the volume has an arbiter. Turns off {@link
   * GlusterVolume#SELF_HEAL_OPTION} first; the caller turns it on when all mounts use the new
   * bricks. For a volume with one brick, it must run on that brick's node.
   *
   * @param replicas the number of bricks afterwards
   */
  DaemonResult addBricks(VolumeName volume, List<BrickLocation> bricks, int replicas, int arbiters);

  /**
   * Removes bricks, whether their nodes are up or not. The directories keep their files and xattrs.
   * Rejected if an arbiter would remain.
   *
   * @param replicas the number of bricks afterwards
   * @param hosts the names or addresses by which the pool knows the nodes; the default is the node
   *     name
   */
  DaemonResult removeBricks(
      VolumeName volume, List<BrickLocation> bricks, int replicas, Map<NodeName, String> hosts);

  /**
   * Removes a peer from the pool, also while it or other peers are down. Rejected if it shares a
   * volume with other nodes.
   */
  DaemonResult detach(String host);

  DaemonResult heal(VolumeName volume);
}
