package org.personalcontainers.core.api.cluster;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.api.storage.VolumeList;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.value.DevicePath;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.VolumeName;

/**
 * The details of one node.
 *
 * @param facts empty if the node is unreachable
 */
public record NodeDetails(
    ClusterStatus.Node node, Optional<Facts> facts, List<PlanResponse.Wait> waiting) {
  public NodeDetails {
    waiting = List.copyOf(waiting);
  }

  /**
   * What the node's agent observed.
   *
   * @param devices the character devices that apps commonly use; empty if they are unknown
   */
  public record Facts(
      Fact<SwarmMembership> swarm,
      Fact<Integer> glusterPeers,
      Fact<List<Brick>> bricks,
      Fact<List<Mount>> mounts,
      Optional<Machine> machine,
      Fact<SortedSet<HostPath>> unmountedDisks,
      Fact<List<NetworkName>> localNetworks,
      Optional<List<DevicePath>> devices) {}

  /** A brick directory on the node. */
  public record Brick(VolumeName volume, int number) {}

  public record Mount(HostPath path, VolumeList.MountState state) {}

  /**
   * The node's hardware and operating system.
   *
   * @param addresses the interface of each IP address
   * @param nameServers empty if they cannot be determined
   */
  public record Machine(
      long memoryMib,
      Fact<MachineStatus.MemoryLimits> memoryLimits,
      Fact<SortedSet<String>> missingModules,
      Fact<MachineStatus.ClockSync> clock,
      List<Disk> disks,
      SortedMap<IpAddress, String> addresses,
      Optional<SortedSet<IpAddress>> nameServers) {
    public Machine {
      disks = List.copyOf(disks);
      addresses = SortedCopies.copy(addresses);
    }
  }

  /**
   * The disk that holds a directory.
   *
   * @param usedPercent rounded up to a multiple of five
   */
  public record Disk(HostPath path, long sizeMib, int usedPercent) {}
}
