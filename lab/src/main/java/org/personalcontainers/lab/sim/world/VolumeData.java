package org.personalcontainers.lab.sim.world;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.core.volume.VolumeId;
import org.personalcontainers.lab.sim.world.GlusterFiles.BrickEntry;
import org.personalcontainers.lab.sim.world.GlusterFiles.Definition;

/**
 * Simulates continuous writes by every client that has a volume mounted and reaches a quorum of its
 * bricks. Tracks which bricks are up to date and which need healing.
 */
final class VolumeData {
  /** Without a trigger, healing starts late. */
  private static final long AUTOMATIC_HEAL_DELAY = 60_000;

  private static final long TRIGGERED_HEAL_DELAY = 3_000;
  private static final int FILES_PER_HEAL = 10;

  private final World world;
  private final Map<VolumeId, WriteLog> writeLogs = new TreeMap<>();
  private final Set<Heal> heals = new HashSet<>();
  private final Set<VolumeId> deleted = new HashSet<>();

  VolumeData(World world) {
    this.world = world;
  }

  /** The number of writes to a volume, and the bricks that received the last one. */
  private static final class WriteLog {
    private long total;
    private Set<HostedPath> last = Set.of();
    private MountStatus.Tree tree = MountStatus.Tree.INCOMPLETE;
  }

  private record HostedPath(Machine host, HostPath path) {}

  private record Heal(VolumeId volume, HostedPath brick) {}

  /** A running brick that the client can reach. */
  private record LiveBrick(BrickEntry brickEntry, Machine host, BrickFiles.Directory directory) {
    HostedPath key() {
      return new HostedPath(host, brickEntry.path());
    }
  }

  /** Every machine that has a volume mounted writes to it. */
  void settle() {
    for (Machine client : world.all()) {
      for (VolumeName name : client.mountedVolumes()) {
        Definition definition = client.disks().gluster.volumes().get(name);
        if (definition != null) {
          settle(client, name, definition);
        }
      }
    }
  }

  private void settle(Machine client, VolumeName name, Definition definition) {
    if (definition.state() != GlusterVolume.State.STARTED) {
      return;
    }
    List<LiveBrick> live = live(client, name, definition);
    if (!isQuorum(definition, live)) {
      return;
    }
    WriteLog data = writeLogs.computeIfAbsent(definition.id(), id -> new WriteLog());
    List<LiveBrick> upToDate = live.stream().filter(l -> isUpToDate(l, data)).toList();
    if (upToDate.stream().anyMatch(l -> !definition.isArbiter(l.brickEntry()))) {
      write(name, data, upToDate);
      live.stream()
          .filter(l -> !upToDate.contains(l))
          .forEach(l -> healLater(name, definition, l, AUTOMATIC_HEAL_DELAY));
    }
  }

  private static boolean isUpToDate(LiveBrick live, WriteLog data) {
    return live.directory().written() == data.total;
  }

  /** A brick that misses a write needs healing. */
  private static void write(VolumeName name, WriteLog data, List<LiveBrick> upToDate) {
    Set<HostedPath> to = new HashSet<>();
    upToDate.forEach(live -> to.add(live.key()));
    if (!to.equals(data.last)) {
      data.last = to;
      data.total++;
      upToDate.forEach(live -> store(name, live, data.total));
    }
  }

  private static void store(VolumeName name, LiveBrick live, long total) {
    Machine host = live.host();
    host.brickDisk().xattrs().sync();
    host.writeBricks(
        host.bricks()
            .with(name, live.brickEntry().location(), live.directory().withWritten(total)));
  }

  private void healLater(VolumeName name, Definition definition, LiveBrick live, long delay) {
    Heal heal = new Heal(definition.id(), live.key());
    if (delay < AUTOMATIC_HEAL_DELAY || heals.add(heal)) {
      world.after(delay, () -> heal(name, definition.id(), heal));
    }
  }

  private void heal(VolumeName name, VolumeId id, Heal heal) {
    heals.remove(heal);
    Machine host = heal.brick().host();
    Definition definition = host.disks().gluster.volumes().get(name);
    WriteLog data = writeLogs.get(id);
    if (definition == null || !definition.id().equals(id) || data == null) {
      return;
    }
    List<LiveBrick> live = live(host, name, definition);
    boolean hasSource =
        live.stream().anyMatch(l -> isUpToDate(l, data) && !definition.isArbiter(l.brickEntry()));
    if (hasSource && !isHealPaused(definition)) {
      live.stream()
          .filter(l -> l.key().equals(heal.brick()))
          .forEach(l -> store(name, l, data.total));
    }
    world.changed();
  }

  static boolean isHealPaused(Definition definition) {
    return "off".equals(definition.options().get(GlusterVolume.SELF_HEAL_OPTION));
  }

  void healNow(Definition definition) {
    for (Machine machine : world.all()) {
      machine
          .disks()
          .gluster
          .volumes()
          .forEach((name, localDefinition) -> {
            if (localDefinition.id().equals(definition.id())) {
              live(machine, name, localDefinition).stream()
                  .filter(l -> l.host() == machine)
                  .forEach(l -> healLater(name, localDefinition, l, TRIGGERED_HEAL_DELAY));
            }
          });
    }
  }

  private List<LiveBrick> live(Machine client, VolumeName name, Definition definition) {
    List<LiveBrick> live = new ArrayList<>();
    for (BrickEntry brickEntry : definition.bricks()) {
      Machine host = client.resolve(brickEntry.location().node());
      if (host != null
          && world.glusterConnected(client, host)
          && host.blocks().admits(client)
          && client.blocks().admits(host)) {
        serving(host, name, brickEntry, definition.id())
            .ifPresent(directory -> live.add(new LiveBrick(brickEntry, host, directory)));
      }
    }
    return live;
  }

  private static Optional<BrickFiles.Directory> serving(
      Machine host, VolumeName name, BrickEntry brickEntry, VolumeId id) {
    if (!host.glusterd().serves(brickEntry.path())) {
      return Optional.empty();
    }
    return Optional.ofNullable(host.bricks().directory(name, brickEntry.location().number()))
        .filter(directory -> directory.content().equals(new BrickContent.Claimed(id)));
  }

  private static boolean isQuorum(Definition definition, List<LiveBrick> live) {
    int total = definition.bricks().size();
    boolean first =
        live.stream().anyMatch(l -> l.brickEntry().equals(definition.bricks().getFirst()));
    return live.size() * 2 > total || (live.size() * 2 == total && first);
  }

  /** Returns whether a client on the machine can read and write. */
  MountStatus.Health health(Machine client, VolumeName name, Definition definition) {
    return isQuorum(definition, live(client, name, definition))
        ? MountStatus.Health.RESPONSIVE
        : MountStatus.Health.DISCONNECTED;
  }

  MountStatus.Tree tree(VolumeId volume) {
    WriteLog data = writeLogs.get(volume);
    return data == null ? MountStatus.Tree.INCOMPLETE : data.tree;
  }

  void setTree(VolumeId volume, MountStatus.Tree tree) {
    writeLogs.computeIfAbsent(volume, id -> new WriteLog()).tree = tree;
  }

  Fact<Integer> pendingHeals(Machine viewer, VolumeName name, Definition definition) {
    if (definition.state() != GlusterVolume.State.STARTED) {
      return Fact.unknown("volume " + name + " is not started");
    }
    if (definition.bricks().size() == 1) {
      return Fact.known(0);
    }
    WriteLog data = writeLogs.computeIfAbsent(definition.id(), id -> new WriteLog());
    List<LiveBrick> live = live(viewer, name, definition);
    long upToDate = live.stream().filter(l -> isUpToDate(l, data)).count();
    return upToDate == 0
        ? Fact.unknown(name + ": Not able to fetch volfile from glusterd")
        : Fact.known(FILES_PER_HEAL * (int) (definition.bricks().size() - upToDate));
  }

  Set<VolumeId> lost() {
    Set<VolumeId> lost = new TreeSet<>();
    writeLogs.keySet().stream().filter(id -> upToDate(id).isEmpty()).forEach(lost::add);
    lost.removeAll(deleted);
    return lost;
  }

  /** The data of a volume that was stopped and deleted does not count as lost. */
  void markDeleted(VolumeId id) {
    deleted.add(id);
  }

  /** Returns the machines that have the only up-to-date brick of some volume. */
  Set<Machine> soleHolders() {
    Set<Machine> holders = new HashSet<>();
    writeLogs.keySet().stream()
        .map(this::upToDate)
        .filter(w -> w.size() == 1)
        .forEach(holders::addAll);
    return holders;
  }

  /**
   * Returns the machines that have all of a volume's data, whether they are running or not. An
   * arbiter has no data.
   */
  private Set<Machine> upToDate(VolumeId id) {
    long total = writeLogs.getOrDefault(id, new WriteLog()).total;
    Set<Machine> upToDate = new HashSet<>();
    for (Machine machine : world.all()) {
      if (holds(machine.disks().bricks, id, total)) {
        upToDate.add(machine);
      }
    }
    return upToDate;
  }

  private static boolean holds(BrickFiles files, VolumeId id, long total) {
    BrickContent claimed = new BrickContent.Claimed(id);
    return files.roots().values().stream()
        .flatMap(root -> root.bricks().values().stream())
        .anyMatch(directory ->
            directory.content().equals(claimed)
                && directory.written() == total
                && directory.kind() == BrickFiles.Kind.DATA);
  }
}
