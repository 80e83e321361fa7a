package org.personalcontainers.lab.drill.harness;

import static java.util.stream.Collectors.toSet;

import java.util.Set;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.RealNode;

/**
 * The identifiers of the resources that must never be created twice: the swarm ID, the volume ID
 * and the brick paths.
 */
public record ClusterResourceIds(String text) {
  private static final String SCRIPT =
      """
      set -e
      docker info --format '{{.Swarm.Cluster.ID}}'
      gluster --mode=script volume info docker | grep -E '^(Volume ID|Brick[0-9]+):'
      """;

  public static ClusterResourceIds of(RealNode node) {
    CommandResult output = node.run("sh", "-c", SCRIPT);
    if (!output.ok()) {
      throw new LabException(
          "cannot read the swarm and volume IDs on " + node + ": " + output.text());
    }
    return new ClusterResourceIds(output.text());
  }

  public void assertUnchanged(ClusterResourceIds before) {
    if (!equals(before)) {
      throw recreatedError(before);
    }
  }

  /**
   * Allows missing identifiers, because a degraded cluster does not report all of them, such as a
   * swarm without a leader.
   */
  public void assertSubsetOf(ClusterResourceIds before) {
    if (!lines(before.text()).containsAll(lines(text))) {
      throw recreatedError(before);
    }
  }

  private static Set<String> lines(String text) {
    return text.lines().filter(line -> !line.isBlank()).collect(toSet());
  }

  private LabException recreatedError(ClusterResourceIds before) {
    return new LabException(
        "a resource was recreated; now:\n" + text + "\nbefore:\n" + before.text());
  }
}
