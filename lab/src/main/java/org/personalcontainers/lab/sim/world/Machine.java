package org.personalcontainers.lab.sim.world;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.core.port.DockerDaemon;
import org.personalcontainers.core.port.GlusterDaemon;
import org.personalcontainers.core.port.HostSystem;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;

/** A simulated machine: two disks, its daemons, and the faults that can be applied to it. */
public final class Machine {
  private final World world;
  private final NodeName name;
  private Optional<String> storageKey = Optional.empty();
  private final IpAddress address;
  private final SimulatedDocker docker;
  private final SimulatedGluster gluster;
  private final SimulatedHost host;
  private final Dockerd dockerd;
  private final Glusterd glusterd;
  private final SimMounts mounts;
  private final SimulatedBlockDevices blocks;
  private final DaemonStalls stalls;
  private final BrickDisk brickDisk;
  private Disks disks;
  private Power power = Power.OFF;
  private Clock clock = Clock.CORRECT;
  private long incarnation;
  private long elapsed;

  private enum Power {
    ON,
    OFF
  }

  private enum Clock {
    CORRECT,
    WRONG
  }

  Machine(World world, NodeName name, IpAddress address) {
    this.world = world;
    this.name = name;
    this.address = address;
    this.disks = Disks.asInstalled(name);
    this.brickDisk = new BrickDisk(name);
    this.stalls = new DaemonStalls(world, this);
    this.dockerd = new Dockerd(world, this);
    this.glusterd = new Glusterd(world, this);
    this.mounts = new SimMounts(world, this);
    this.blocks = new SimulatedBlockDevices(world, this);
    this.docker = new SimulatedDocker(world, this);
    this.gluster = new SimulatedGluster(world, this);
    this.host = new SimulatedHost(world, this, mounts);
  }

  public NodeName name() {
    return name;
  }

  public IpAddress address() {
    return address;
  }

  public DockerDaemon docker() {
    return docker;
  }

  public GlusterDaemon gluster() {
    return gluster;
  }

  public HostSystem host() {
    return host;
  }

  public boolean isOn() {
    return power == Power.ON;
  }

  /** Cuts the power. All processes stop, and the disk contents are kept. */
  public void powerOff() {
    power = Power.OFF;
    disks.bricks = brickDisk.xattrs().afterPowerCut(disks.bricks, world.time());
    incarnation++;
    elapsed = 0;
    stalls.clear();
    dockerd.kill();
    glusterd.kill();
    mounts.clear();
    blocks.powerOff();
    host.powerOff();
    world.changed();
  }

  /** Powers the machine on. Its daemons start after a delay. */
  public void boot() {
    if (isOn()) {
      throw new IllegalStateException(name + " is already on");
    }
    power = Power.ON;
    dockerd.boot();
    glusterd.boot();
    world.changed();
  }

  /** Starts all daemons at once, because the first boot of a new machine is not simulated. */
  void startImmediately() {
    power = Power.ON;
    dockerd.start();
    glusterd.start();
  }

  /** Replaces both disks with a fresh installation. */
  public void wipe() {
    if (isOn()) {
      powerOff();
    }
    disks = Disks.asInstalled(name);
    world.changed();
  }

  /** Replaces the system disk with a fresh installation and keeps the brick disk. */
  public void wipeSystemDisk() {
    if (isOn()) {
      powerOff();
    }
    BrickFiles kept = disks.bricks;
    disks = Disks.asInstalled(name);
    disks.bricks = kept;
    world.changed();
  }

  /** Replaces the brick disk with an empty one and keeps the system disk. */
  public void wipeBrickDisk() {
    if (isOn()) {
      powerOff();
    }
    disks.bricks = BrickFiles.NONE;
    world.changed();
  }

  /** Returns the actions that an operator can perform without pcctl. */
  public ManualActions manually() {
    return new ManualActions(world, this);
  }

  public DiskSnapshot snapshot() {
    return new DiskSnapshot(disks);
  }

  /** Restores both disks from a snapshot. */
  public void restore(DiskSnapshot snapshot) {
    if (isOn()) {
      powerOff();
    }
    disks = snapshot.disks();
    world.changed();
  }

  /** Unmounts the brick disk, which exposes the empty mount point. */
  public void detachBrickDisk() {
    brickDisk.detach();
    glusterd.killBricks();
    mounts.loseDirectories();
    world.changed();
  }

  public void attachBrickDisk() {
    brickDisk.attach();
    world.changed();
  }

  /**
   * Stalls a daemon. It keeps taking part in its cluster but does not respond to clients, and
   * executes their requests when it resumes.
   */
  public void stall(SimDaemon daemon, Duration until) {
    stalls.stall(daemon, until.toMillis());
    world.changed();
  }

  /** Daemons that start from now on validate certificates with a wrong clock. */
  public void skewClock() {
    clock = Clock.WRONG;
  }

  public void fixClock() {
    clock = Clock.CORRECT;
  }

  /** Restarts Docker, as after a crash or an upgrade. */
  public void restartDocker() {
    if (isOn()) {
      dockerd.restart();
    }
  }

  /** Crashes glusterd. With the packaged unit, its bricks are killed too. */
  public void crashGlusterd() {
    if (isOn()) {
      glusterd.crash();
    }
  }

  /** Crashes the brick processes. They do not restart by themselves. */
  public void crashBricks() {
    glusterd.killBricks();
    world.changed();
  }

  /** Crashes the client process of a mount. The mount remains but does not respond. */
  public void crashMount(HostPath point) {
    mounts.crash(point);
    world.changed();
  }

  /** Makes probes of a mount time out for some time, as under load. */
  public void slowDownMount(HostPath point, Duration time) {
    mounts.slowDown(point, time.toMillis());
    world.changed();
  }

  /** Causes an I/O error on every block volume of this machine. */
  public void failBlockDevices() {
    blocks.failDevices();
    world.changed();
  }

  /** Deletes the rules of the fence from the kernel, as "nft flush ruleset" does. */
  public void flushFence() {
    blocks.flushRules();
    world.changed();
  }

  /** Returns the time spent in daemon calls since the last call. */
  public Duration takeElapsed() {
    Duration taken = Duration.ofMillis(elapsed);
    elapsed = 0;
    return taken;
  }

  void addElapsed(long milliseconds) {
    elapsed += milliseconds;
  }

  boolean isClockWrong() {
    return clock == Clock.WRONG;
  }

  SimMounts mounts() {
    return mounts;
  }

  SimulatedBlockDevices blocks() {
    return blocks;
  }

  DaemonStalls stalls() {
    return stalls;
  }

  Disks disks() {
    return disks;
  }

  BrickDisk brickDisk() {
    return brickDisk;
  }

  /** Returns the visible brick directories, which are empty while the disk is not mounted. */
  BrickFiles bricks() {
    return brickDisk.isAttached() ? disks.bricks : BrickFiles.NONE;
  }

  void writeBricks(BrickFiles files) {
    if (!brickDisk.isAttached()) {
      throw new IllegalStateException(
          "write to the brick disk of " + name + " while it is not mounted");
    }
    disks.bricks = files;
  }

  Dockerd dockerd() {
    return dockerd;
  }

  Glusterd glusterd() {
    return glusterd;
  }

  Set<VolumeName> mountedVolumes() {
    return mounts.volumes();
  }

  void settleMounts() {
    mounts.settle();
    blocks.settle();
  }

  boolean firewallAllows(IpAddress other) {
    return disks.firewall.isEmpty() || disks.firewall.get().contains(other);
  }

  /** Returns the machine that the name resolves to on this machine. */
  @Nullable Machine resolve(NodeName other) {
    if (other.equals(name)) {
      return this;
    }
    IpAddress resolved = disks.hosts.get(other);
    return resolved == null ? null : world.at(resolved).orElse(null);
  }

  /** Applies an effect that survives a power cut. */
  void effect(String description, Runnable change) {
    stalls.reportEffect(EffectListener.Phase.BEFORE, description);
    change.run();
    world.changed();
    stalls.reportEffect(EffectListener.Phase.AFTER, description);
  }

  /** Runs the action later, unless the power fails first. */
  void later(long delay, Runnable action) {
    long expectedIncarnation = incarnation;
    world.after(
        delay,
        () -> {
          if (incarnation == expectedIncarnation) {
            action.run();
          }
        });
  }

  /** A real manager issues a certificate only for a real public key. */
  public void useStorageKey(String key) {
    storageKey = Optional.of(key);
  }

  String newStorageKey() {
    return storageKey.orElseGet(() -> world.nextId("key-of-" + name));
  }
}
