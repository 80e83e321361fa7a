package org.personalcontainers.core.api.cluster;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.health.StorageRecoveryAssessment;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.plan.SurvivingBricks;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.VolumeName;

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
   * @param volumes the outcomes that the operator has seen
   * @param allowUncheckedVolumes whether an outcome may be {@code UNKNOWN}
   */
  public record Confirmation(
      Situation situation,
      long revision,
      List<NodeName> lostNodes,
      SortedMap<VolumeName, SurvivingBricks.Outcome> volumes,
      boolean allowUncheckedVolumes) {
    public Confirmation {
      lostNodes = List.copyOf(lostNodes);
      volumes = SortedCopies.copy(volumes);
    }

    public Confirmation withUncheckedVolumesAllowed() {
      return new Confirmation(situation, revision, lostNodes, volumes, true);
    }

    /** Returns a volume that must be checked before the recovery may start. */
    public Optional<VolumeName> blockingVolume() {
      return volumes.keySet().stream()
          .filter(name ->
              !allowUncheckedVolumes && volumes.get(name) == SurvivingBricks.Outcome.UNKNOWN)
          .findFirst();
    }

    /**
     * A brick that was checked for the operator need not respond again, because glusterd is slow
     * after a failure.
     */
    public boolean covers(Confirmation current) {
      return situation == current.situation
          && revision == current.revision
          && lostNodes.equals(current.lostNodes)
          && volumes.keySet().equals(current.volumes.keySet())
          && current.volumes.entrySet().stream()
              .allMatch(volume ->
                  volume.getValue() == SurvivingBricks.Outcome.UNKNOWN
                      || volume.getValue() == volumes.get(volume.getKey()));
    }
  }

  /**
   * The result of rebuilding the Raft store.
   *
   * @param operation recovers the swarm and the volumes; absent if no node was removed
   */
  public record Rebuilt(long epoch, long revision, Optional<OperationId> operation) {}

  public Confirmation confirmation() {
    SortedMap<VolumeName, SurvivingBricks.Outcome> outcomes = new TreeMap<>();
    volumes.forEach(volume -> outcomes.put(volume.volume(), volume.outcome()));
    return new Confirmation(
        situation,
        revision,
        nodes.stream().filter(NodeOutcome::removed).map(NodeOutcome::name).toList(),
        outcomes,
        false);
  }
}
