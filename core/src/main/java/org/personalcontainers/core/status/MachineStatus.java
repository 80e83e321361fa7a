package org.personalcontainers.core.status;

import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.SortedCopies;

/**
 * The resources and capabilities of a machine. Values are rounded so that they rarely change.
 *
 * @param memory total memory in MiB
 * @param limits whether container memory limits are enforced
 * @param missingModules kernel modules that networks, mounts or the firewall need but that are
 *     unavailable
 * @param disks usage of the disks that hold Docker's data and the bricks
 * @param readOnly the disks that are read-only; only older managers read it
 * @param addresses the interface of each IP address, except for container-only interfaces
 * @param interfaces all names of all interfaces, including those without an address but not
 *     container-only ones; empty if they cannot be listed
 * @param nameServers the configured DNS servers; empty if they cannot be determined
 * @param ipvs whether the kernel has IPVS, possibly as a module that is not loaded yet; empty if
 *     unknown
 * @param ipsec whether the kernel is known to support encrypted overlay networks
 * @param bootId changes with every boot; empty if unknown
 */
public record MachineStatus(
    long memory,
    Fact<MemoryLimits> limits,
    Fact<SortedSet<String>> missingModules,
    Fact<ClockSync> clock,
    SortedMap<HostPath, DiskUsage> disks,
    SortedSet<HostPath> readOnly,
    SortedMap<IpAddress, String> addresses,
    Optional<SortedSet<String>> interfaces,
    Optional<SortedSet<IpAddress>> nameServers,
    Optional<Boolean> ipvs,
    Optional<Boolean> ipsec,
    Optional<String> bootId) {
  public MachineStatus {
    missingModules = missingModules.map(SortedCopies::copy);
    disks = SortedCopies.copy(disks);
    readOnly = SortedCopies.copy(readOnly);
    addresses = SortedCopies.copy(addresses);
    interfaces = interfaces.map(SortedCopies::copy);
    nameServers = nameServers.map(SortedCopies::copy);
  }

  /** Whether the kernel enforces container memory limits. */
  public enum MemoryLimits {
    ENFORCED,
    IGNORED
  }

  /** Whether a time service synchronizes the clock. */
  public enum ClockSync {
    SYNCHRONIZED,
    UNSYNCHRONIZED
  }

  /**
   * The usage of the disk that holds a directory.
   *
   * @param size capacity in MiB
   * @param used percentage in use, rounded up to a multiple of five
   */
  public record DiskUsage(long size, int used) {
    private static final int STEPS = 20;

    public static DiskUsage of(long bytes, long usable) {
      long used = bytes <= 0 ? 0 : (STEPS * (bytes - usable) + bytes - 1) / bytes;
      return new DiskUsage(bytes >> 20, (int) used * 100 / STEPS);
    }
  }
}
