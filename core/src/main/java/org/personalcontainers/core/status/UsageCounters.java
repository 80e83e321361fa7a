package org.personalcontainers.core.status;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.compose.SwarmServiceName;

/**
 * The resource counters of a node at one moment. CPU usage is the difference between two readings,
 * so the agent needs no state for each of its clients.
 *
 * @param busyTicks the time that all CPUs have worked since the boot
 * @param totalTicks the same, including idle time
 */
public record UsageCounters(
    long uptimeMillis,
    int cpus,
    long busyTicks,
    long totalTicks,
    long memoryUsedBytes,
    long memoryTotalBytes,
    long diskUsedBytes,
    long diskTotalBytes,
    Optional<Integer> temperatureCelsius,
    List<Container> containers) {
  public UsageCounters {
    containers = List.copyOf(containers);
  }

  /**
   * The container of a swarm task.
   *
   * @param cpuMicros the CPU time since the container started
   */
  public record Container(String id, SwarmServiceName service, long cpuMicros, long memoryBytes) {}
}
