package org.personalcontainers.lab.sim.world;

import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.SwarmNetwork;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.PeerId;

/** Manual actions on one machine that no step performs. */
public final class ManualActions {
  private final World world;
  private final Machine machine;

  ManualActions(World world, Machine machine) {
    this.world = world;
    this.machine = machine;
  }

  /** Simulates docker network rm, if this machine is a swarm manager with a leader. */
  public void removeNetwork(NetworkName name) {
    Optional<SwarmLeadership> leadership = world.swarms().leadership(machine);
    leadership.ifPresent(r -> world.swarms().commit(r, observed -> without(observed, name)));
  }

  private static SwarmStatus without(SwarmStatus observed, NetworkName name) {
    TreeMap<NetworkName, SwarmNetwork> remaining = new TreeMap<>(observed.networks());
    remaining.remove(name);
    return new SwarmStatus(
        observed.id(),
        observed.asOf() + 1,
        observed.heartbeat(),
        observed.version(),
        observed.nodes(),
        remaining,
        observed.stacks());
  }

  /** Simulates gluster volume stop. */
  public void stopVolume(VolumeName name) {
    machine.stalls().runUnobserved(() -> new SimVolumeCommands(world, machine).stop(name));
  }

  /** Simulates a power cut during docker swarm init, which leaves a partly initialized swarm. */
  public void interruptSwarmInit() {
    world.swarms().joins().initPartly(machine, machine.address());
    world.changed();
  }

  /**
   * Simulates recreated brick directories: the brick processes exit and the directories are empty.
   */
  public void emptyBricks() {
    machine.crashBricks();
    machine.writeBricks(machine.bricks().emptied());
    world.changed();
  }

  public void killSelfHealDaemon() {
    machine.glusterd().killSelfHealDaemon();
    world.changed();
  }

  /** Deletes the client volfiles. glusterd regenerates them when it starts. */
  public void deleteClientVolfiles() {
    machine.glusterd().deleteClientVolfiles();
  }

  /** Kills glusterd during a peer handshake. The handshake does not resume after the restart. */
  public void interruptHandshake(PeerId peer) {
    GlusterFiles files = machine.disks().gluster;
    GlusterFiles.PeerEntry peerEntry = Objects.requireNonNull(files.peers().get(peer));
    machine.disks().gluster =
        files.with(
            peer,
            new GlusterFiles.PeerEntry(
                peerEntry.hostname(), GlusterPeer.State.HANDSHAKE_INTERRUPTED));
    machine.crashGlusterd();
  }

  /** Simulates systemctl stop on the mount unit. It stays unmounted until the next boot. */
  public void unmount(HostPath point) {
    machine.mounts().unmount(point);
    world.changed();
  }

  /** Deletes the managed directory tree in the mount. */
  public void removeTree(HostPath point) {
    machine.mounts().removeTree(point);
    world.changed();
  }

  /** Simulates nft delete table. */
  public void removeFirewall() {
    machine.disks().firewall = Optional.empty();
    world.changed();
  }
}
