package org.personalcontainers.manager.cluster;

import java.io.IOException;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.DockerVolumes;

/** Lists a node's Docker volumes through its agent. They are not part of the observations. */
@FunctionalInterface
public interface DockerVolumeSource {
  DockerVolumes read(NodeSpec node, boolean withSizes) throws IOException;

  /** Queries the reachable nodes in parallel. A node that fails to respond is omitted. */
  default SortedMap<NodeName, DockerVolumes> readAll(PlanningInput input, boolean withSizes) {
    SortedMap<NodeName, DockerVolumes> volumes = new ConcurrentSkipListMap<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (NodeSpec node : input.spec().nodes().values()) {
        if (input.status(node.name()).isPresent()) {
          var _ = threads.submit(() -> volumes.put(node.name(), read(node, withSizes)));
        }
      }
    }
    return new TreeMap<>(volumes);
  }
}
