package org.personalcontainers.lab.sim.world;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.PeerId;

/** The in-memory state of a glusterd and the brick processes that it started. */
final class Glusterd {
  private static final long BOOT_DELAY = 3_000;
  private static final long RESTART_DELAY = 2_000;

  /** With the packaged unit, systemd waits this long before it restarts a crashed glusterd. */
  private static final long SLOW_RESTART_DELAY = 63_000;

  private final World world;
  private final Machine machine;
  private final Map<PeerId, Link> links = new TreeMap<>();
  private final Set<PeerId> acceptedPeers = new TreeSet<>();
  private final Set<HostPath> bricks = new TreeSet<>();
  private State state = State.DOWN;
  private PeerContact peerContact = PeerContact.NONE_YET;
  private Optional<Glusterd> probeTarget = Optional.empty();
  private Handshake handshake = Handshake.COMPLETE;
  private ClientVolfiles clientVolfiles = ClientVolfiles.PRESENT;
  private SelfHealDaemon selfHealDaemon = SelfHealDaemon.RUNNING;
  private long starts;
  private long busyUntil;

  private enum State {
    DOWN,
    UP
  }

  private enum PeerContact {
    NONE_YET,
    CONNECTED
  }

  /** The state of incoming first handshakes. */
  private enum Handshake {
    COMPLETE,
    /** The probing node lost power before it identified itself. */
    INTERRUPTED
  }

  /** Whether the client volfiles exist on disk. */
  private enum ClientVolfiles {
    PRESENT,
    LOST
  }

  /** RUNNING includes a daemon that will start by itself. */
  private enum SelfHealDaemon {
    RUNNING,
    STOPPED
  }

  /** The connection to one peer: its actual state and the state that this daemon reports. */
  static final class Link {
    private LinkState reported = LinkState.DOWN;
    private LinkState actual = LinkState.DOWN;
    private long changes;

    enum LinkState {
      UP,
      DOWN
    }

    LinkState reported() {
      return reported;
    }

    LinkState actual() {
      return actual;
    }

    long change(LinkState newState) {
      actual = newState;
      return ++changes;
    }

    boolean isCurrent(long change) {
      return changes == change;
    }

    void report(LinkState newState) {
      reported = newState;
    }

    /** Returns true if the daemon has not yet detected that the peer is gone. */
    boolean hangs() {
      return reported == LinkState.UP && actual == LinkState.DOWN;
    }
  }

  Glusterd(World world, Machine machine) {
    this.world = world;
    this.machine = machine;
  }

  void boot() {
    startLater(BOOT_DELAY);
  }

  private void startLater(long delay) {
    long generation = ++starts;
    machine.later(
        delay,
        () -> {
          if (starts == generation) {
            start();
            world.changed();
          }
        });
  }

  /** A daemon without a UUID generates one. */
  void start() {
    state = State.UP;
    peerContact = PeerContact.NONE_YET;
    if (machine.disks().gluster.equals(GlusterFiles.NONE)) {
      machine.disks().gluster =
          GlusterFiles.NONE.withUuid(new PeerId(world.nextId("peer-of-" + machine.name())));
    }
    if (machine.disks().gluster.peers().isEmpty()) {
      startBricks();
    }
  }

  void kill() {
    probeTarget
        .filter(other -> other.state == State.UP)
        .ifPresent(other -> other.handshake = Handshake.INTERRUPTED);
    stop();
    bricks.clear();
  }

  private void stop() {
    starts++;
    state = State.DOWN;
    links.clear();
    acceptedPeers.clear();
    probeTarget = Optional.empty();
    handshake = Handshake.COMPLETE;
    clientVolfiles = ClientVolfiles.PRESENT;
    selfHealDaemon = SelfHealDaemon.RUNNING;
    busyUntil = 0;
  }

  void crash() {
    stop();
    boolean configured = machine.disks().glusterdUnit == HostStatus.GlusterdUnit.CONFIGURED;
    if (!configured) {
      bricks.clear();
    }
    startLater(configured ? RESTART_DELAY : SLOW_RESTART_DELAY);
    world.changed();
  }

  void restart() {
    stop();
    start();
  }

  void deleteClientVolfiles() {
    clientVolfiles = ClientVolfiles.LOST;
  }

  /** Replacing a local brick requires a client mount. */
  boolean canMount() {
    return clientVolfiles == ClientVolfiles.PRESENT;
  }

  void startHandshake(Glusterd other) {
    probeTarget = Optional.of(other);
  }

  void finishHandshake() {
    probeTarget = Optional.empty();
  }

  /** Until it is restarted, such a daemon cannot list its peers or be probed. */
  boolean hasInterruptedHandshake() {
    return handshake == Handshake.INTERRUPTED;
  }

  boolean isUp() {
    return state == State.UP && machine.isOn();
  }

  Link link(PeerId peer) {
    return links.computeIfAbsent(peer, p -> new Link());
  }

  void retainLinks(Set<PeerId> peers) {
    links.keySet().retainAll(peers);
  }

  boolean hangs() {
    return links.values().stream().anyMatch(Link::hangs);
  }

  /** Records a peer that was accepted since this daemon started. */
  void acceptPeer(PeerId peer) {
    acceptedPeers.add(peer);
  }

  boolean hasAccepted(PeerId peer) {
    return acceptedPeers.contains(peer);
  }

  /** After a boot, glusterd starts no bricks until it has connected to a peer. */
  void onPeerConnected() {
    if (peerContact == PeerContact.NONE_YET) {
      peerContact = PeerContact.CONNECTED;
      startBricks();
    }
  }

  /**
   * Starts the self-heal daemon and the local bricks of started volumes that have the volume-id
   * xattr.
   */
  void startBricks() {
    selfHealDaemon = SelfHealDaemon.RUNNING;
    GlusterFiles files = machine.disks().gluster;
    files
        .volumes()
        .forEach((name, definition) -> {
          if (definition.state() == GlusterVolume.State.STARTED) {
            for (GlusterFiles.BrickEntry brick : definition.bricks()) {
              if (brick.host().equals(files.self()) && hasVolumeId(name, definition, brick)) {
                bricks.add(brick.path());
              }
            }
          }
        });
  }

  private boolean hasVolumeId(
      VolumeName name, GlusterFiles.Definition definition, GlusterFiles.BrickEntry brick) {
    BrickFiles.Directory directory = machine.bricks().directory(name, brick.location().number());
    return directory != null
        && directory.content().equals(new BrickContent.Claimed(definition.id()));
  }

  /** Stops bricks that no longer belong to a started volume. */
  void stopStrayBricks() {
    GlusterFiles files = machine.disks().gluster;
    Set<HostPath> localBricks = new TreeSet<>();
    for (GlusterFiles.Definition definition : files.volumes().values()) {
      if (definition.state() != GlusterVolume.State.STARTED) {
        continue;
      }
      for (GlusterFiles.BrickEntry brick : definition.bricks()) {
        if (brick.host().equals(files.self())) {
          localBricks.add(brick.path());
        }
      }
    }
    bricks.retainAll(localBricks);
  }

  void killBricks() {
    bricks.clear();
  }

  void killSelfHealDaemon() {
    selfHealDaemon = SelfHealDaemon.STOPPED;
  }

  boolean isSelfHealDaemonDown() {
    return selfHealDaemon == SelfHealDaemon.STOPPED;
  }

  boolean serves(HostPath path) {
    return machine.isOn() && bricks.contains(path);
  }

  boolean isBusy() {
    return busyUntil > world.time();
  }

  void lockFor(long milliseconds) {
    busyUntil = world.time() + milliseconds;
    world.changed();
    world.after(milliseconds, world::changed);
  }
}
