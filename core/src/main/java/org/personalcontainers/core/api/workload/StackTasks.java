package org.personalcontainers.core.api.workload;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.value.NodeName;

/**
 * The tasks of a stack, including the stopped ones that swarm still stores. They are ordered by
 * service and slot, and then newest first.
 */
public record StackTasks(List<Task> tasks) {
  public StackTasks {
    tasks = List.copyOf(tasks);
  }

  /**
   * One task.
   *
   * @param slot the replica number; empty for a global service
   * @param node empty until swarm assigns the task, and after the node is removed
   * @param image the image without its digest
   * @param updatedAt when the task entered its state
   * @param containerId empty until the container is created
   * @param error why the task failed or cannot be scheduled
   */
  public record Task(
      String id,
      ServiceName service,
      Optional<Integer> slot,
      Optional<NodeName> node,
      String image,
      TaskState state,
      TaskState desiredState,
      Instant createdAt,
      Instant updatedAt,
      Optional<String> containerId,
      Optional<String> error) {
    /** Returns whether the task runs and swarm is not replacing it. */
    public boolean isRunning() {
      return state == TaskState.RUNNING && desiredState == TaskState.RUNNING;
    }

    public Task withError(String text) {
      return new Task(
          id,
          service,
          slot,
          node,
          image,
          state,
          desiredState,
          createdAt,
          updatedAt,
          containerId,
          Optional.of(text));
    }
  }

  /** Swarm's task states. */
  public enum TaskState {
    NEW,
    ALLOCATED,
    PENDING,
    ASSIGNED,
    ACCEPTED,
    PREPARING,
    READY,
    STARTING,
    RUNNING,
    COMPLETE,
    SHUTDOWN,
    FAILED,
    REJECTED,
    REMOVE,
    ORPHANED,
    /** The task's node is down, or Docker reported a state that this version does not know. */
    UNKNOWN
  }
}
