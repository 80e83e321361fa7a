package org.personalcontainers.core.api.cluster;

import java.util.List;
import org.personalcontainers.core.api.workload.StackTasks;
import org.personalcontainers.core.value.StackName;

/** The tasks that swarm wants to run on a node, ordered by stack, service and slot. */
public record NodeTasks(List<Item> tasks) {
  public NodeTasks {
    tasks = List.copyOf(tasks);
  }

  public record Item(StackName stack, StackTasks.Task task) {}
}
