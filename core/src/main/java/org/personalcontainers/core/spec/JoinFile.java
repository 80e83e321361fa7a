package org.personalcontainers.core.spec;

import java.util.List;
import org.personalcontainers.core.value.AgentAddress;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.InvalidValueException;

/**
 * The content of join.yml: the cluster that a node joins, and the key that authorizes it.
 *
 * @param managers the agents to send join requests to, in file order
 */
public record JoinFile(ClusterName cluster, JoinKey key, List<AgentAddress> managers) {
  public JoinFile {
    managers = List.copyOf(managers);
    if (managers.isEmpty()) {
      throw new InvalidValueException(
          "the list of managers is empty", "list at least one, for example managers: [pi1.local]");
    }
  }
}
