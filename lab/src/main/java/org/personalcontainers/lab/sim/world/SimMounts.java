package org.personalcontainers.lab.sim.world;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.lab.sim.world.GlusterFiles.Definition;

/** The mounts of one machine, and the mount units that keep retrying. */
final class SimMounts {
  private static final long MOUNT_DELAY = 2_000;

  private final World world;
  private final Machine machine;
  private final Map<HostPath, SimMountUnit> mounted = new TreeMap<>();
  private final Set<HostPath> dead = new TreeSet<>();
  private final Set<HostPath> slow = new TreeSet<>();
  private final Set<HostPath> stopped = new TreeSet<>();
  private final Set<HostPath> scheduled = new TreeSet<>();

  SimMounts(World world, Machine machine) {
    this.world = world;
    this.machine = machine;
  }

  void clear() {
    mounted.clear();
    dead.clear();
    slow.clear();
    stopped.clear();
    scheduled.clear();
  }

  void crash(HostPath point) {
    if (mounted.containsKey(point)) {
      dead.add(point);
    }
  }

  void crashClients() {
    mounted.forEach((point, unit) -> {
      if (unit.source() instanceof MountStatus.Source.Volume) {
        dead.add(point);
      }
    });
  }

  void slowDown(HostPath point, long millis) {
    slow.add(point);
    machine.later(
        millis,
        () -> {
          slow.remove(point);
          world.changed();
        });
  }

  void loseDirectories() {
    mounted.forEach((point, unit) -> {
      if (unit.source() instanceof MountStatus.Source.Directory) {
        dead.add(point);
      }
    });
  }

  Optional<SimMountUnit> at(HostPath point) {
    return Optional.ofNullable(mounted.get(point));
  }

  /** Returns the volumes that are writable on this machine. */
  Set<VolumeName> volumes() {
    Set<VolumeName> volumes = new TreeSet<>();
    mounted.forEach((point, unit) -> {
      if (unit.source() instanceof MountStatus.Source.Volume(VolumeName name)
          && !dead.contains(point)) {
        volumes.add(name);
      }
    });
    return volumes;
  }

  /** Mount units retry until their source is available. */
  void settle() {
    if (!machine.isOn()) {
      return;
    }
    for (Map.Entry<HostPath, SimMountUnit> entry : machine.disks().units.entrySet()) {
      HostPath point = entry.getKey();
      if (!mounted.containsKey(point)
          && !stopped.contains(point)
          && isSourceAvailable(entry.getValue())
          && scheduled.add(point)) {
        machine.later(MOUNT_DELAY, () -> mountLate(point));
      }
    }
  }

  private void mountLate(HostPath point) {
    scheduled.remove(point);
    SimMountUnit unit = machine.disks().units.get(point);
    if (unit != null && isSourceAvailable(unit)) {
      mount(point, unit);
      world.changed();
    }
  }

  void mount(HostPath point, SimMountUnit unit) {
    mounted.put(point, unit);
    dead.remove(point);
    stopped.remove(point);
  }

  void unmount(HostPath point) {
    if (mounted.remove(point) != null) {
      dead.remove(point);
      stopped.add(point);
    }
  }

  boolean isSourceAvailable(SimMountUnit unit) {
    return switch (unit.source()) {
      case MountStatus.Source.Volume(VolumeName name) ->
          definition(name, unit.servers())
              .map(definition -> world.volumeData().health(machine, name, definition))
              .filter(MountStatus.Health.RESPONSIVE::equals)
              .isPresent();
      case MountStatus.Source.Directory(HostPath path) ->
          directory(unit.volume(), path).isPresent();
      case MountStatus.Source.Other other -> false;
    };
  }

  /** Tries the servers in order, like the mount command. */
  private Optional<Definition> definition(VolumeName name, List<NodeName> servers) {
    for (NodeName server : servers) {
      Machine host = machine.resolve(server);
      if (host != null && host.glusterd().isUp() && world.glusterConnected(machine, host)) {
        Definition definition = host.disks().gluster.volumes().get(name);
        if (definition != null
            && definition.state() == GlusterVolume.State.STARTED
            && allowsClient(definition)) {
          return Optional.of(definition);
        }
      }
    }
    return Optional.empty();
  }

  private boolean allowsClient(Definition definition) {
    String allowed = definition.options().getOrDefault("auth.allow", "*");
    return allowed.equals("*")
        || List.of(allowed.split(",", -1)).contains(machine.address().value());
  }

  /** Returns the brick directory that backs a local volume. */
  private Optional<Map.Entry<Integer, BrickFiles.Directory>> directory(
      VolumeName volume, HostPath path) {
    BrickFiles.Root root = machine.bricks().roots().get(volume);
    return root == null
        ? Optional.empty()
        : root.bricks().entrySet().stream()
            .filter(entry -> root.path().resolve("brick." + entry.getKey()).equals(path))
            .findFirst();
  }

  SortedMap<HostPath, MountStatus> status() {
    TreeMap<HostPath, MountStatus> observed = new TreeMap<>();
    mounted.forEach((point, unit) -> observed.put(point, status(point, unit)));
    return SortedCopies.copy(observed);
  }

  private MountStatus status(HostPath point, SimMountUnit unit) {
    return new MountStatus(unit.source(), health(point, unit), tree(unit));
  }

  MountStatus.Health health(HostPath point, SimMountUnit unit) {
    if (dead.contains(point)) {
      return MountStatus.Health.DEAD;
    }
    return slow.contains(point) ? MountStatus.Health.SLOW : health(unit);
  }

  /** An established client needs only the bricks, not the volfile servers. */
  private MountStatus.Health health(SimMountUnit unit) {
    if (unit.source() instanceof MountStatus.Source.Volume(VolumeName name)) {
      return newest(name)
          .map(definition -> world.volumeData().health(machine, name, definition))
          .orElse(MountStatus.Health.DISCONNECTED);
    }
    return isSourceAvailable(unit) ? MountStatus.Health.RESPONSIVE : MountStatus.Health.DEAD;
  }

  /** A client that missed a change of the bricks still uses the former ones. */
  boolean reachesQuorum(VolumeName name) {
    return Stream.concat(
            newest(name).stream(), Stream.ofNullable(machine.disks().gluster.volumes().get(name)))
        .map(definition -> world.volumeData().health(machine, name, definition))
        .anyMatch(MountStatus.Health.RESPONSIVE::equals);
  }

  private Optional<Definition> newest(VolumeName name) {
    return world.all().stream()
        .flatMap(m -> Optional.ofNullable(m.disks().gluster.volumes().get(name)).stream())
        .max(Comparator.comparingLong(Definition::version));
  }

  private MountStatus.Tree tree(SimMountUnit unit) {
    return switch (unit.source()) {
      case MountStatus.Source.Volume(VolumeName name) ->
          newest(name)
              .map(definition -> world.volumeData().tree(definition.id()))
              .orElse(MountStatus.Tree.INCOMPLETE);
      case MountStatus.Source.Directory(HostPath path) ->
          directory(unit.volume(), path)
              .map(entry -> entry.getValue().tree())
              .orElse(MountStatus.Tree.INCOMPLETE);
      case MountStatus.Source.Other other -> MountStatus.Tree.INCOMPLETE;
    };
  }

  void createTree(SimMountUnit unit) {
    setTree(unit, MountStatus.Tree.COMPLETE);
  }

  void removeTree(HostPath point) {
    at(point).ifPresent(unit -> setTree(unit, MountStatus.Tree.INCOMPLETE));
  }

  private void setTree(SimMountUnit unit, MountStatus.Tree tree) {
    switch (unit.source()) {
      case MountStatus.Source.Volume(VolumeName name) ->
          definition(name, unit.servers())
              .ifPresent(definition -> world.volumeData().setTree(definition.id(), tree));
      case MountStatus.Source.Directory(HostPath path) ->
          directory(unit.volume(), path)
              .ifPresent(entry -> setTreeIn(unit.volume(), entry.getKey(), tree));
      case MountStatus.Source.Other other -> {}
    }
  }

  private void setTreeIn(VolumeName volume, int number, MountStatus.Tree tree) {
    machine.writeBricks(machine.bricks().with(volume, number, tree));
  }
}
