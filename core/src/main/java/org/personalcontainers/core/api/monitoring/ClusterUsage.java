package org.personalcontainers.core.api.monitoring;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.compose.SwarmServiceName;
import org.personalcontainers.core.value.NodeName;

/** The current resource usage of nodes and services. 1000 millicores are one fully used CPU. */
public record ClusterUsage(List<Node> nodes, List<Service> services) {
  public ClusterUsage {
    nodes = List.copyOf(nodes);
    services = List.copyOf(services);
  }

  /**
   * One node.
   *
   * @param error why there is no usage
   */
  public record Node(NodeName name, Optional<Machine> usage, Optional<String> error) {}

  /**
   * The usage of a whole machine.
   *
   * @param memoryUsedBytes excludes caches that the kernel can reclaim
   * @param diskUsedBytes of the disk that holds Docker's data
   * @param temperatureCelsius of the hottest sensor; empty if there is none
   */
  public record Machine(
      int cpus,
      long cpuMillicores,
      long memoryUsedBytes,
      long memoryTotalBytes,
      long diskUsedBytes,
      long diskTotalBytes,
      Optional<Integer> temperatureCelsius) {}

  /** The sum over the running containers of a service on all nodes that responded. */
  public record Service(
      SwarmServiceName name,
      int containers,
      long cpuMillicores,
      long memoryUsedBytes,
      List<NodeName> nodes) {
    public Service {
      nodes = List.copyOf(nodes);
    }
  }

  /**
   * The past usage of a node or service, oldest first. A step without measurements has no point.
   */
  public record History(long stepSeconds, List<Point> points) {
    public History {
      points = List.copyOf(points);
    }
  }

  /**
   * The averages of one step. Only nodes have a disk and a temperature.
   *
   * @param time the start of the step
   */
  public record Point(
      Instant time,
      long cpuMillicores,
      long memoryUsedBytes,
      Optional<Long> diskUsedBytes,
      Optional<Integer> temperatureCelsius) {}
}
