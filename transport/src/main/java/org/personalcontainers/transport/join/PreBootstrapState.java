package org.personalcontainers.transport.join;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.cluster.BootstrapMessages.MissingNode;
import org.personalcontainers.core.spec.JoinKey;
import org.personalcontainers.core.value.ClusterName;

/**
 * The agent's state before bootstrap. It contains the join key, so the agent sends it only to the
 * local manager.
 *
 * @param cluster the cluster name in join.yml; like the key, it is empty if there is no join.yml
 * @param obstacle why this node cannot bootstrap a cluster; empty if it can
 * @param missing the contacts in join.yml that are neither this node nor a pending node
 */
public record PreBootstrapState(
    Optional<ClusterName> cluster,
    Optional<String> key,
    JoinCandidate self,
    Optional<String> obstacle,
    List<JoinCandidate> pending,
    List<MissingNode> missing) {
  public PreBootstrapState {
    pending = List.copyOf(pending);
    missing = List.copyOf(missing);
  }

  public Optional<JoinKey> joinKey() {
    return key.map(JoinKey::parse);
  }

  @Override
  public String toString() {
    return "PreBootstrapState[" + self.node().name() + ", " + pending.size() + " pending]";
  }
}
