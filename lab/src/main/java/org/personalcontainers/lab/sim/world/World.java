package org.personalcontainers.lab.sim.world;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.status.StorageTlsStatus;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.VolumeId;

/** All simulated machines, the network between them and the clock. Not thread-safe. */
public final class World {
  private final EffectListener effectListener;
  private final Timers timers = new Timers();
  private final TreeMap<NodeName, Machine> machines = new TreeMap<>();
  private final Set<Link> partitions = new HashSet<>();
  private final Set<NodeName> storageExempt = new HashSet<>();
  private final StackFiles stackFiles = new StackFiles(this);
  private final SimRepository repository = new SimRepository(this);
  private final JobFaults jobFaults = new JobFaults();
  private final Swarms swarms = new Swarms(this);
  private final GlusterPools pools = new GlusterPools(this);
  private final VolumeData volumeData = new VolumeData(this);
  private final BlockImages blockImages = new BlockImages(this);
  private long lastId;
  private long changes;
  private Settling settling = Settling.IDLE;

  private enum Settling {
    IDLE,
    RUNNING,
    /** Another change occurred while settling. */
    AGAIN
  }

  /** The bidirectional link between two machines. */
  private record Link(NodeName one, NodeName other) {
    static Link between(NodeName one, NodeName other) {
      return one.compareTo(other) < 0 ? new Link(one, other) : new Link(other, one);
    }
  }

  public World(EffectListener effectListener) {
    this.effectListener = effectListener;
  }

  /** Adds a freshly installed, running machine. */
  public Machine add(NodeName name, IpAddress address) {
    Machine machine = new Machine(this, name, address);
    machines.put(name, machine);
    machine.startImmediately();
    changed();
    return machine;
  }

  public SimRepository repository() {
    return repository;
  }

  public JobFaults jobFaults() {
    return jobFaults;
  }

  public Machine machine(NodeName name) {
    return Objects.requireNonNull(machines.get(name), () -> "unknown machine " + name);
  }

  public SortedMap<NodeName, Machine> machines() {
    return Collections.unmodifiableSortedMap(machines);
  }

  public Duration now() {
    return Duration.ofMillis(timers.now());
  }

  public void advance(Duration by) {
    advanceTo(now().plus(by));
  }

  /** Fires all timers that are due by the given time, in order. */
  public void advanceTo(Duration time) {
    timers.runUntil(time.toMillis());
  }

  public void partition(NodeName one, NodeName other) {
    partitions.add(Link.between(one, other));
    changed();
  }

  public void reconnect(NodeName one, NodeName other) {
    partitions.remove(Link.between(one, other));
    changed();
  }

  public StackFiles stackFiles() {
    return stackFiles;
  }

  public void reconnectAll() {
    partitions.clear();
    storageExempt.clear();
    changed();
  }

  /** Lets the machine's Gluster traffic cross the partitions, until all of them end. */
  public void exemptStorage(NodeName name) {
    storageExempt.add(name);
  }

  /** Returns the volumes whose latest data is on no disk. The result must always be empty. */
  public Set<VolumeId> volumesWithDataLoss() {
    return volumeData.lost();
  }

  /** Returns true if the latest data of some volume is only on this machine. */
  public boolean holdsLastReplica(NodeName name) {
    return volumeData.soleHolders().contains(machine(name));
  }

  /** Returns true if the machine's swarm keeps a quorum without it. */
  public boolean swarmSurvivesLossOf(NodeName name) {
    return swarms.survivesLossOf(machine(name));
  }

  boolean connected(Machine one, Machine other) {
    return connected(one, other, partitions.isEmpty());
  }

  private boolean connected(Machine one, Machine other, boolean ignorePartitions) {
    return one == other
        ? one.isOn()
        : one.isOn()
            && other.isOn()
            && (ignorePartitions || !partitions.contains(Link.between(one.name(), other.name())))
            && one.firewallAllows(other.address())
            && other.firewallAllows(one.address());
  }

  /** Returns whether the Gluster processes of two machines can connect and accept each other. */
  boolean glusterConnected(Machine one, Machine other) {
    StorageTlsStatus first = one.disks().storageTls;
    StorageTlsStatus second = other.disks().storageTls;
    boolean exempt = storageExempt.contains(one.name()) || storageExempt.contains(other.name());
    return connected(one, other, partitions.isEmpty() || exempt)
        && first.mode() == second.mode()
        && (first.mode() == StorageTlsStatus.Mode.OFF
            || (trusts(first, second) && trusts(second, first)));
  }

  private static boolean trusts(StorageTlsStatus one, StorageTlsStatus other) {
    return one.certificate()
        .flatMap(own -> other.certificate().filter(it -> own.trusted().contains(it.name())))
        .isPresent();
  }

  Collection<Machine> all() {
    return machines.values();
  }

  Optional<Machine> at(IpAddress address) {
    for (Machine machine : machines.values()) {
      if (machine.address().equals(address)) {
        return Optional.of(machine);
      }
    }
    return Optional.empty();
  }

  Optional<Machine> find(NodeName name) {
    return Optional.ofNullable(machines.get(name));
  }

  EffectListener effectListener() {
    return effectListener;
  }

  Swarms swarms() {
    return swarms;
  }

  GlusterPools pools() {
    return pools;
  }

  public BlockImages blockImages() {
    return blockImages;
  }

  VolumeData volumeData() {
    return volumeData;
  }

  long time() {
    return timers.now();
  }

  void after(long delay, Runnable action) {
    timers.after(delay, action);
  }

  String nextId(String kind) {
    lastId++;
    return kind + "-" + lastId;
  }

  /** Returns a counter that increases with every change, for cache invalidation. */
  public long changes() {
    return changes;
  }

  /** Propagates a change to all components until the state is stable. */
  void changed() {
    changes++;
    if (settling != Settling.IDLE) {
      settling = Settling.AGAIN;
      return;
    }
    do {
      settling = Settling.RUNNING;
      swarms.settle();
      pools.settle();
      volumeData.settle();
      machines.values().forEach(Machine::settleMounts);
    } while (settling == Settling.AGAIN);
    settling = Settling.IDLE;
    blockImages.check();
  }
}
