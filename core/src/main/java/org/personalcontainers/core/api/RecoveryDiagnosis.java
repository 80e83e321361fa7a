package org.personalcontainers.core.api;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.health.StorageRecoveryAssessment;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.spec.ClusterName;
import org.personalcontainers.core.spec.IpAddress;
import org.personalcontainers.core.spec.NodeName;

/**
 * What a recovery on one manager would do, and what it would lose.
 *
 * @param manager the node whose data the cluster continues from
 * @param revision the revision of cluster.yml in that data
 * @param highestSeenRevision the highest revision that a reachable node has seen; the revisions in
 *     between are lost
 * @param export the directory that the data is read from, if it is newer than the Raft log
 * @param specDiff the changes to cluster.yml
 * @param volumes the replicated volumes that have a brick on a lost node
 * @param warnings anything else that is or may be lost
 */
public record RecoveryDiagnosis(
    ClusterName cluster,
    Situation situation,
    NodeName manager,
    long revision,
    long highestSeenRevision,
    Optional<String> export,
    List<NodeOutcome> nodes,
    String specDiff,
    List<StorageRecoveryAssessment> volumes,
    List<String> warnings) {
  public RecoveryDiagnosis {
    nodes = List.copyOf(nodes);
    volumes = List.copyOf(volumes);
    warnings = List.copyOf(warnings);
  }

  /** The failure to recover from. */
  public enum Situation {
    /** The leader's data is older than the state that the nodes have seen. */
    OUTDATED_STATE,
    /** Half of the manager nodes or more do not respond. */
    QUORUM_LOST,
    /** Most manager nodes respond, but their Raft logs are lost or damaged. */
    RAFT_LOGS_LOST
  }

  /**
   * One node of cluster.yml.
   *
   * @param removed whether the recovery removes it from the cluster
   */
  public record NodeOutcome(
      NodeName name, IpAddress address, boolean manager, boolean reachable, boolean removed) {}

  /**
   * The parts of a diagnosis that the operator has confirmed.
   *
   * @param lostNodes the nodes that are removed
   */
  public record Confirmation(Situation situation, long revision, List<NodeName> lostNodes) {
    public Confirmation {
      lostNodes = List.copyOf(lostNodes);
    }
  }

  /**
   * The result of rebuilding the Raft store.
   *
   * @param operation recovers the swarm and the volumes; absent if no node was removed
   */
  public record Rebuilt(long epoch, long revision, Optional<OperationId> operation) {}

  public Confirmation confirmation() {
    return new Confirmation(
        situation,
        revision,
        nodes.stream().filter(NodeOutcome::removed).map(NodeOutcome::name).toList());
  }
}
