package org.personalcontainers.core.api.workload;

import java.time.Instant;
import java.util.List;
import org.personalcontainers.core.compose.ServiceName;

/**
 * The container logs of a stack, ordered by time. They are read from the nodes on demand and not
 * stored elsewhere.
 *
 * @param next the cursor for requesting the lines that follow
 * @param notices which logs are missing, and why
 */
public record StackLogs(List<Line> lines, String next, List<String> notices) {
  public StackLogs {
    lines = List.copyOf(lines);
    notices = List.copyOf(notices);
  }

  /**
   * One log line.
   *
   * @param node the swarm's name for the node that ran the container
   * @param task the swarm's name for the task
   */
  public record Line(
      Instant at, ServiceName service, String node, String task, Stream stream, String text) {
    /** Omits the text, which may contain secrets. */
    @Override
    public String toString() {
      return "Line[" + service + "@" + node + "]";
    }
  }

  /** The output stream that the container wrote to. */
  public enum Stream {
    STDOUT,
    STDERR
  }
}
