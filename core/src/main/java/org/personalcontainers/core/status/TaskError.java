package org.personalcontainers.core.status;

import java.util.Optional;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.value.NodeName;

/**
 * Why a task exited or could not start.
 *
 * @param message one line for the operator
 * @param node the node on which the task failed, or to which an unscheduled task is pinned
 * @param image the image that could not be pulled
 */
public record TaskError(
    Cause cause, String message, Optional<NodeName> node, Optional<ImageReference> image) {
  /** The causes that the manager treats differently. */
  public enum Cause {
    PULL_FAILED,
    /** The pull failed, and the registry has not been queried for the reason yet. */
    PULL_FAILED_UNEXPLAINED,
    /** Docker stopped the container because its health check failed. */
    UNHEALTHY,
    MOUNT_FAILED,
    /** The nodes that could run the task are down, drained or paused. */
    NODE_UNAVAILABLE,
    OTHER
  }

  public TaskError(Cause cause, String message, Optional<NodeName> node) {
    this(cause, message, node, Optional.empty());
  }

  /** Returns an error that only the operator interprets. */
  public static TaskError of(String message) {
    return new TaskError(Cause.OTHER, message, Optional.empty());
  }

  public static TaskError unhealthy(NodeName node) {
    return new TaskError(
        Cause.UNHEALTHY, "health check failed (on " + node + ")", Optional.of(node));
  }

  @Override
  public String toString() {
    return message;
  }
}
