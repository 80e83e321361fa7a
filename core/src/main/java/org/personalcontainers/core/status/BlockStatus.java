package org.personalcontainers.core.status;

import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.SortedCopies;

/**
 * The block volumes of one node.
 *
 * @param closedGeneration the node refuses to attach with this or a lower generation, also after a
 *     reboot
 * @param fenceEnforced false if the fence's rules are missing, for example after a manual flush
 */
public record BlockStatus(
    long closedGeneration,
    SortedMap<BlockVolumeName, Device> devices,
    BrickFence fence,
    boolean fenceEnforced) {
  public static final BlockStatus NONE = new BlockStatus(0, new TreeMap<>(), BrickFence.NONE, true);

  public BlockStatus {
    devices = SortedCopies.copy(devices);
  }

  /**
   * A volume that the node can write to.
   *
   * @param sizeBytes the size of the file system; 0 unless it is mounted
   * @param usedPercent rounded down to a multiple of 5, so that the status rarely changes
   */
  public record Device(long generation, State state, long sizeBytes, int usedPercent) {}

  /** The state of a device. */
  public enum State {
    ATTACHING,
    MOUNTED,
    /** After an I/O error, or after an attach or a detach that did not finish. */
    FAILED
  }

  public Optional<Device> device(BlockVolumeName volume) {
    return Optional.ofNullable(devices.get(volume));
  }

  /** Returns whether the node does not have the volume, and never will with this generation. */
  public boolean hasReleased(BlockVolumeName volume, long generation) {
    return closedGeneration >= generation && !devices.containsKey(volume);
  }

  public BlockStatus withDevice(BlockVolumeName volume, Device device) {
    return new BlockStatus(
        closedGeneration, SortedCopies.with(devices, volume, device), fence, fenceEnforced);
  }

  public BlockStatus withDetached(Set<BlockVolumeName> volumes, long generation) {
    SortedMap<BlockVolumeName, Device> remaining = new TreeMap<>(devices);
    remaining.keySet().removeAll(volumes);
    return new BlockStatus(Math.max(closedGeneration, generation), remaining, fence, fenceEnforced);
  }

  public BlockStatus withFence(BrickFence enforced) {
    return new BlockStatus(closedGeneration, devices, enforced, true);
  }
}
