package org.personalcontainers.lab.sim.world;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.personalcontainers.core.port.BlockDevices;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.status.BlockStatus;
import org.personalcontainers.core.status.BrickFence;
import org.personalcontainers.core.status.DirtyShards;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;

/**
 * The block volumes and the fence of a simulated machine. A device that cannot reach the bricks
 * stays mounted, like that of an idle database, and can write again when it reaches them.
 */
final class SimulatedBlockDevices implements BlockDevices {
  private final World world;
  private final Machine machine;
  private final Map<BlockVolumeName, LoopDevice> devices = new TreeMap<>();
  private boolean rulesFlushed;

  private static final class LoopDevice {
    private final long generation;
    private final BlockImages.Image image;
    private final int attachment;
    private long sizeBytes;
    private boolean mounted;

    /** A device never recovers from the end of the Gluster client through which it was opened. */
    private boolean hasClient = true;

    LoopDevice(long generation, BlockImages.Image image) {
      this.generation = generation;
      this.image = image;
      this.attachment = ++image.attachments;
      this.sizeBytes = image.sizeBytes;
    }

    boolean isUsable() {
      return mounted && hasClient;
    }

    BlockStatus.Device status() {
      int used = (int) (100 * image.usedBytes / sizeBytes) / 5 * 5;
      return isUsable()
          ? new BlockStatus.Device(generation, BlockStatus.State.MOUNTED, sizeBytes, used)
          : new BlockStatus.Device(generation, BlockStatus.State.FAILED, 0, 0);
    }
  }

  SimulatedBlockDevices(World world, Machine machine) {
    this.world = world;
    this.machine = machine;
  }

  @Override
  public Fact<BlockStatus> status() {
    Optional<String> unavailability = machine.stalls().unavailability(SimDaemon.HOST);
    if (unavailability.isPresent()) {
      return Fact.unknown(unavailability.get());
    }
    SortedMap<BlockVolumeName, BlockStatus.Device> observed = new TreeMap<>();
    devices.forEach((volume, device) -> observed.put(volume, device.status()));
    Disks disks = machine.disks();
    boolean enforced = disks.fence.nodes().isEmpty() || !rulesFlushed;
    return Fact.known(new BlockStatus(disks.closedGeneration, observed, disks.fence, enforced));
  }

  @Override
  public DaemonResult attach(
      BlockVolumeName volume,
      long generation,
      Optional<Long> createBytes,
      DirtyShards dirty,
      Optional<HostPath> savedShards) {
    return ifResponsive(() -> {
      if (usable(volume, generation).isPresent()) {
        return new DaemonResult.Done();
      }
      if (generation <= machine.disks().closedGeneration || devices.containsKey(volume)) {
        return new DaemonResult.Outdated("volume " + volume + " was detached, or has a device");
      }
      if (!hasClient()) {
        return new DaemonResult.Busy("the block store is not mounted");
      }
      return reachesStore() ? attachImage(volume, generation, createBytes) : ioError();
    });
  }

  private DaemonResult attachImage(
      BlockVolumeName volume, long generation, Optional<Long> createBytes) {
    BlockImages images = world.blockImages();
    if (!images.exists(volume)) {
      if (createBytes.filter(images::hasSpace).isEmpty()) {
        return new DaemonResult.Rejected("the image of " + volume + " is missing or does not fit");
      }
      machine.effect("image of " + volume, () -> images.create(volume, createBytes.orElseThrow()));
    }
    LoopDevice device = new LoopDevice(generation, images.find(volume).orElseThrow());
    machine.addElapsed(500);
    machine.effect("device of " + volume, () -> devices.put(volume, device));
    if (device.image.damaged) {
      machine.effect("removal of the device of " + volume, () -> devices.remove(volume));
      return new DaemonResult.Rejected("e2fsck cannot repair volume " + volume);
    }
    machine.effect("mount of " + volume, () -> device.mounted = true);
    return new DaemonResult.Done();
  }

  @Override
  public DaemonResult detach(Optional<BlockVolumeName> volume, long generation) {
    return ifResponsive(() -> {
      if (generation > machine.disks().closedGeneration) {
        machine.effect("closed generation", () -> machine.disks().closedGeneration = generation);
      }
      volume.ifPresent(name -> tearDown(name, generation));
      return new DaemonResult.Done();
    });
  }

  private void tearDown(BlockVolumeName volume, long generation) {
    LoopDevice device = devices.get(volume);
    if (device != null && device.generation <= generation) {
      machine.addElapsed(1_000);
      machine.effect("unmount of " + volume, () -> device.mounted = false);
      machine.effect("removal of the device of " + volume, () -> devices.remove(volume));
    }
  }

  @Override
  public DaemonResult grow(BlockVolumeName volume, long generation, long sizeBytes) {
    return ifResponsive(() ->
        usable(volume, generation)
            .map(device -> reachesStore() ? grow(volume, device, sizeBytes) : ioError())
            .orElse(new DaemonResult.Outdated("volume " + volume + " is not mounted")));
  }

  private DaemonResult grow(BlockVolumeName volume, LoopDevice device, long sizeBytes) {
    long missing = sizeBytes - device.image.sizeBytes;
    if (missing > 0) {
      if (!world.blockImages().hasSpace(missing)) {
        return new DaemonResult.Rejected("the block store has too little space");
      }
      machine.effect("image of " + volume, () -> device.image.sizeBytes = sizeBytes);
    }
    machine.effect("file system of " + volume, () -> device.sizeBytes = device.image.sizeBytes);
    return new DaemonResult.Done();
  }

  @Override
  public boolean resizesMountedVolumes() {
    return true;
  }

  @Override
  public DaemonResult fence(BrickFence fence) {
    return ifResponsive(() -> {
      if (fence.generation() < machine.disks().fence.generation()) {
        return new DaemonResult.Outdated("this node has a newer fence");
      }
      machine.effect(
          "fence",
          () -> {
            machine.disks().fence = fence;
            rulesFlushed = false;
          });
      return new DaemonResult.Done();
    });
  }

  private DaemonResult ifResponsive(Supplier<DaemonResult> change) {
    Optional<String> unavailability = machine.stalls().unavailability(SimDaemon.HOST);
    if (unavailability.isPresent()) {
      return new DaemonResult.Indeterminate(unavailability.get());
    }
    machine.addElapsed(20);
    return change.get();
  }

  private static DaemonResult ioError() {
    return new DaemonResult.Indeterminate("the block store is not connected");
  }

  private Optional<LoopDevice> usable(BlockVolumeName volume, long generation) {
    return Optional.ofNullable(devices.get(volume))
        .filter(device -> device.generation == generation && device.isUsable());
  }

  private boolean hasClient() {
    return machine.mountedVolumes().contains(BlockVolumeName.STORE);
  }

  private boolean reachesStore() {
    return machine.mounts().reachesQuorum(BlockVolumeName.STORE);
  }

  /** Returns whether the fence allows brick traffic with the other machine, in either direction. */
  boolean admits(Machine other) {
    BrickFence fence = machine.disks().fence;
    return fence.nodes().isEmpty()
        || other == machine
        || rulesFlushed
        || world.blockImages().areFencesDisabled()
        || fence.allowed().contains(other.address());
  }

  /** A device counts even without a mount, because it can still have queued writes. */
  boolean canWrite(BlockVolumeName volume) {
    LoopDevice device = devices.get(volume);
    return device != null && device.hasClient && reachesStore();
  }

  /** Returns the volumes that were attached again after this machine set up its device. */
  List<BlockVolumeName> superseded() {
    return devices.isEmpty()
        ? List.of()
        : devices.entrySet().stream()
            .filter(entry -> entry.getValue().attachment < entry.getValue().image.attachments)
            .map(Map.Entry::getKey)
            .toList();
  }

  /** An I/O error makes every file system read-only. */
  void failDevices() {
    devices.values().forEach(device -> device.mounted = false);
  }

  void flushRules() {
    rulesFlushed = true;
  }

  /** After a lazy unmount, the Gluster client keeps serving the devices. */
  void settle() {
    if (devices.isEmpty()) {
      return;
    }
    if (machine.mounts().at(BlockVolumeName.STORE_MOUNT).isEmpty()) {
      failDevices();
    } else if (!hasClient()) {
      devices.values().forEach(device -> device.hasClient = false);
    }
  }

  void powerOff() {
    devices.clear();
    rulesFlushed = false;
  }
}
