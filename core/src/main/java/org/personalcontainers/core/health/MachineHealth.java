package org.personalcontainers.core.health;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.value.VolumeName;

/**
 * The health of the disks, memory and hardware of a node.
 *
 * @param oomKills empty if the kernel has not killed a process recently
 * @param raspberryPi empty on other hardware
 */
public record MachineHealth(
    List<Disk> disks,
    Memory memory,
    Optional<OomKills> oomKills,
    Optional<RaspberryPi> raspberryPi) {
  public MachineHealth {
    disks = List.copyOf(disks);
  }

  /**
   * A file system that the cluster uses.
   *
   * @param system whether it holds the state of the agent and the manager
   * @param docker whether it holds images and containers
   * @param volumes the volumes whose brick or local directory it holds
   * @param inodes empty if unknown, or if the file system has no limit
   */
  public record Disk(
      String mountPoint,
      boolean system,
      boolean docker,
      List<VolumeName> volumes,
      boolean readOnly,
      Space space,
      Optional<Inodes> inodes) {
    public Disk {
      volumes = List.copyOf(volumes);
    }
  }

  /**
   * The space of a file system.
   *
   * @param freeBytes includes the blocks that are reserved for root
   * @param availableBytes what other users can write
   */
  public record Space(long sizeBytes, long freeBytes, long availableBytes) {}

  /** The inodes of a file system. Each file and directory needs one. */
  public record Inodes(long total, long free) {}

  /**
   * The memory of a node.
   *
   * @param stalledPercent the share of the last minute in which all tasks waited for memory; empty
   *     if the kernel does not measure it
   */
  public record Memory(long totalBytes, long availableBytes, Optional<Integer> stalledPercent) {}

  /**
   * Recent kills by the kernel's OOM killer.
   *
   * @param last empty if the kernel log does not name a process
   */
  public record OomKills(long count, Optional<OomVictim> last) {}

  /**
   * A process that the OOM killer ended.
   *
   * @param atLimit whether its container or unit reached a memory limit, as opposed to the node
   */
  public record OomVictim(String process, boolean atLimit) {}

  /**
   * The sensors of a Raspberry Pi.
   *
   * @param underVoltage whether the supply voltage was too low recently
   */
  public record RaspberryPi(boolean underVoltage, Optional<Integer> cpuCelsius) {}
}
