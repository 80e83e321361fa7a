package org.personalcontainers.lab.sim.world;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.port.GlusterDaemon;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.lab.sim.world.GlusterFiles.BrickEntry;
import org.personalcontainers.lab.sim.world.GlusterFiles.Definition;
import org.personalcontainers.lab.sim.world.GlusterFiles.PeerEntry;
import org.personalcontainers.lab.sim.world.Glusterd.Link;
import org.personalcontainers.lab.sim.world.Glusterd.Link.LinkState;

/** The Gluster port of a simulated machine. */
final class SimulatedGluster implements GlusterDaemon {
  private final World world;
  private final Machine machine;
  private final PeerCommands peerCommands;
  private final SimVolumeCommands commands;
  private final CachedView<Fact<GlusterPool>> pool;
  private final CachedView<Fact<SortedMap<VolumeName, GlusterVolume>>> volumes;

  SimulatedGluster(World world, Machine machine) {
    this.world = world;
    this.machine = machine;
    this.peerCommands = new PeerCommands(world, machine);
    this.commands = new SimVolumeCommands(world, machine);
    this.pool = new CachedView<>(world, this::readPool);
    this.volumes = new CachedView<>(world, this::readVolumes);
  }

  private Optional<String> unavailability() {
    Optional<String> unavailability = machine.stalls().unavailability(SimDaemon.GLUSTER);
    return unavailability.isPresent() || machine.glusterd().isUp()
        ? unavailability
        : Optional.of("Connection failed. Please check if gluster daemon is operational.");
  }

  private GlusterFiles files() {
    return machine.disks().gluster;
  }

  @Override
  public Fact<GlusterPool> pool() {
    return pool.get();
  }

  private Fact<GlusterPool> readPool() {
    Optional<String> unavailability = unavailability();
    if (unavailability.isPresent()) {
      return Fact.unknown(unavailability.get());
    }
    if (machine.glusterd().hasInterruptedHandshake()) {
      return Fact.unknown("the peer list is truncated");
    }
    TreeMap<PeerId, GlusterPeer> peers = new TreeMap<>();
    files().peers().forEach((id, peerEntry) -> peers.put(id, peer(id, peerEntry)));
    return Fact.known(new GlusterPool(files().self(), peers));
  }

  private GlusterPeer peer(PeerId id, PeerEntry peerEntry) {
    Link link = machine.glusterd().link(id);
    GlusterPeer.Connection reported =
        link.reported() == LinkState.UP
            ? GlusterPeer.Connection.CONNECTED
            : GlusterPeer.Connection.DISCONNECTED;
    return new GlusterPeer(id, peerEntry.hostname().value(), reported, peerEntry.state());
  }

  @Override
  public Fact<SortedMap<VolumeName, GlusterVolume>> volumes() {
    return volumes.get();
  }

  private Fact<SortedMap<VolumeName, GlusterVolume>> readVolumes() {
    Optional<String> unavailability = unavailability();
    if (unavailability.isPresent()) {
      return Fact.unknown(unavailability.get());
    }
    if (machine.glusterd().isBusy()) {
      return Fact.unknown("Another transaction is in progress");
    }
    if (machine.glusterd().hangs() && !files().volumes().isEmpty()) {
      return Fact.unknown("volume status timed out");
    }
    TreeMap<VolumeName, GlusterVolume> observed = new TreeMap<>();
    files().volumes().forEach((name, definition) -> observed.put(name, toStatus(name, definition)));
    return Fact.known(SortedCopies.copy(observed));
  }

  private GlusterVolume toStatus(VolumeName name, Definition definition) {
    List<Brick> bricks =
        definition.bricks().stream()
            .map(brick -> new Brick(brick.host(), brick.path(), state(brick)))
            .toList();
    return new GlusterVolume(
        name,
        definition.id(),
        definition.state(),
        definition.bricks().size(),
        definition.arbiters(),
        bricks,
        definition.options(),
        world.volumeData().pendingHeals(machine, name, definition),
        Optional.of(stoppedSelfHealDaemons(definition)),
        Optional.empty(),
        Optional.of(true).filter(_ -> runsSelfHealDaemon(definition)));
  }

  private boolean runsSelfHealDaemon(Definition definition) {
    return definition.state() == GlusterVolume.State.STARTED
        && definition.bricks().size() > 1
        && !machine.glusterd().isSelfHealDaemonDown();
  }

  /** A volume with one brick has no self-heal daemons. */
  private SortedSet<PeerId> stoppedSelfHealDaemons(Definition definition) {
    TreeSet<PeerId> stopped = new TreeSet<>();
    if (definition.state() == GlusterVolume.State.STARTED && definition.bricks().size() > 1) {
      for (BrickEntry brick : definition.bricks()) {
        Machine host = connectedHost(brick);
        if (host != null && host.glusterd().isSelfHealDaemonDown()) {
          stopped.add(brick.host());
        }
      }
    }
    return stopped;
  }

  private Brick.State state(BrickEntry brick) {
    Machine host = connectedHost(brick);
    if (host == null) {
      return Brick.State.UNKNOWN;
    }
    return host.glusterd().serves(brick.path()) ? Brick.State.ONLINE : Brick.State.OFFLINE;
  }

  private @Nullable Machine connectedHost(BrickEntry brick) {
    if (brick.host().equals(files().self())) {
      return machine;
    }
    PeerEntry peerEntry = files().peers().get(brick.host());
    return peerEntry == null
        ? null
        : new GlusterTransaction(world, machine).connectedPeer(brick.host(), peerEntry);
  }

  @Override
  public DaemonResult probe(NodeName peer) {
    return ifResponsive(() -> peerCommands.probe(peer));
  }

  @Override
  public DaemonResult restore(PeerId identity) {
    return ifResponsive(() -> peerCommands.restore(identity));
  }

  @Override
  public DaemonResult completeHandshake(PeerId peer) {
    return ifResponsive(() -> peerCommands.completeHandshake(peer));
  }

  @Override
  public DaemonResult reset() {
    return ifResponsive(peerCommands::reset);
  }

  @Override
  public DaemonResult killClients() {
    machine.effect("killed Gluster clients", machine.mounts()::crashClients);
    return new DaemonResult.Done();
  }

  @Override
  public DaemonResult create(
      VolumeName volume,
      List<BrickLocation> bricks,
      int arbiters,
      SortedMap<String, String> options) {
    return ifResponsive(() -> commands.create(volume, bricks, arbiters, options));
  }

  @Override
  public DaemonResult stop(VolumeName volume) {
    return onVolume(volume, _ -> commands.stop(volume));
  }

  @Override
  public DaemonResult createFromDirectory(VolumeName volume, BrickLocation directory) {
    return ifResponsive(() -> commands.createFromDirectory(volume, directory));
  }

  @Override
  public DaemonResult delete(VolumeName volume) {
    return onVolume(volume, definition -> commands.delete(volume, definition));
  }

  @Override
  public DaemonResult set(VolumeName volume, SortedMap<String, String> options) {
    return onVolume(volume, definition -> commands.set(volume, definition, options));
  }

  @Override
  public DaemonResult start(VolumeName volume) {
    return onVolume(volume, definition -> commands.start(volume, definition));
  }

  @Override
  public DaemonResult startLocalBrick(VolumeName volume) {
    return onVolume(volume, _ -> commands.startLocalBrick(volume));
  }

  @Override
  public DaemonResult replace(
      VolumeName volume, String oldHost, BrickLocation old, BrickLocation replacement) {
    return onVolume(volume, definition -> commands.replace(volume, definition, old, replacement));
  }

  @Override
  public DaemonResult addBricks(
      VolumeName volume, List<BrickLocation> bricks, int replicas, int arbiters) {
    return onVolume(
        volume, definition -> commands.addBricks(volume, definition, bricks, replicas, arbiters));
  }

  @Override
  public DaemonResult removeBricks(
      VolumeName volume, List<BrickLocation> bricks, int replicas, Map<NodeName, String> hosts) {
    return onVolume(
        volume, definition -> commands.removeBricks(volume, definition, bricks, replicas));
  }

  @Override
  public DaemonResult detach(String host) {
    return ifResponsive(() -> peerCommands.detach(new NodeName(host)));
  }

  @Override
  public DaemonResult heal(VolumeName volume) {
    return onVolume(volume, definition -> commands.heal(volume, definition));
  }

  private DaemonResult onVolume(VolumeName volume, Function<Definition, DaemonResult> action) {
    return ifResponsive(() -> {
      Definition definition = files().volumes().get(volume);
      return definition == null
          ? new DaemonResult.Rejected("Volume " + volume + " does not exist")
          : action.apply(definition);
    });
  }

  private DaemonResult ifResponsive(Supplier<DaemonResult> action) {
    Optional<String> unavailability = unavailability();
    return unavailability.isPresent()
        ? machine.stalls().defer(SimDaemon.GLUSTER, unavailability.get(), action)
        : action.get();
  }
}
