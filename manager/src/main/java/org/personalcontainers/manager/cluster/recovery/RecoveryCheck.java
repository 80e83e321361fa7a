package org.personalcontainers.manager.cluster.recovery;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import org.personalcontainers.core.api.cluster.RecoveryDiagnosis;
import org.personalcontainers.core.health.ManagerHealth;
import org.personalcontainers.core.health.StateVersion;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.agents.NodeSurvey;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.NameListFormatter;

/**
 * Decides which recovery applies, and refuses one that is not needed or not safe.
 *
 * @param version the version of this manager's newest data
 * @param logLost whether its log is damaged and has less than its export
 * @param managers the nodes of the Raft members
 * @param connected the managers that this one has a connection to
 */
record RecoveryCheck(
    NodeName self,
    StateVersion version,
    boolean hasLeader,
    boolean superseded,
    boolean logDamaged,
    boolean logLost,
    SortedSet<NodeName> managers,
    Set<NodeName> connected,
    SortedMap<NodeName, NodeSurvey> nodes) {
  private static final String STATUS = "to check the cluster, run: pcctl cluster status";

  /** Throws {@link ApiException} if this manager must not recover the cluster. */
  RecoveryDiagnosis.Situation situation() {
    refuseIfRemoved();
    if (hasLeader && !logLost) {
      if (superseded) {
        return RecoveryDiagnosis.Situation.OUTDATED_STATE;
      }
      throw ApiException.conflict(
          "nothing to recover: the cluster has a leader, and its data is up to date", STATUS);
    }
    refuseIfOthersHaveQuorum();
    boolean mostRespond = isMajority(managers.stream().filter(this::responds).count());
    if (!logLost || !mostRespond) {
      refuseIfElectionIsPossible();
    }
    refuseIfOtherIsNewer();
    return mostRespond
        ? RecoveryDiagnosis.Situation.RAFT_LOGS_LOST
        : RecoveryDiagnosis.Situation.QUORUM_LOST;
  }

  boolean responds(NodeName node) {
    return node.equals(self)
        || connected.contains(node)
        || survey(node).filter(NodeSurvey::responds).isPresent();
  }

  private Optional<NodeSurvey> survey(NodeName node) {
    return Optional.ofNullable(nodes.get(node));
  }

  private Optional<ManagerHealth> otherManager(NodeName node) {
    return survey(node).filter(_ -> !node.equals(self)).flatMap(NodeSurvey::manager);
  }

  private boolean isMajority(long count) {
    return 2 * count > managers.size();
  }

  private void refuseIfRemoved() {
    nodes.forEach((node, survey) -> {
      if (survey.rejectsManager()) {
        throw ApiException.conflict(
            "cannot recover on %s: %s rejects its manager, because the cluster continues without it"
                .formatted(self, node),
            "to use this node again, see \"An old node returns\" in docs/guides/disaster-recovery.md");
      }
    });
  }

  private void refuseIfOthersHaveQuorum() {
    for (NodeName node : nodes.keySet()) {
      if (otherManager(node)
          .filter(other -> other.leader().isPresent() && !other.raftLogDamaged())
          .isPresent()) {
        throw ApiException.conflict(
            "nothing to recover: the manager on %s has a leader and an intact Raft log"
                .formatted(node),
            "to see why this manager is not in sync, run on %s: pcctl cluster status"
                .formatted(node));
      }
    }
  }

  /** A stopped manager on a running node counts, because its data may be intact. */
  private void refuseIfElectionIsPossible() {
    List<NodeName> voters =
        managers.stream()
            .filter(this::responds)
            .filter(node ->
                node.equals(self)
                    ? !logDamaged
                    : otherManager(node).map(RecoveryCheck::canVote).orElse(true))
            .toList();
    if (isMajority(voters.size())) {
      throw ApiException.conflict(
          "cannot recover: %d of %d manager nodes respond (%s), which is enough to elect a leader"
              .formatted(voters.size(), managers.size(), NameListFormatter.format(voters)),
          "start their managers, and check TCP port 7673 between them; " + STATUS);
    }
  }

  private static boolean canVote(ManagerHealth manager) {
    return manager.newestState().isPresent() && !manager.raftLogDamaged();
  }

  private void refuseIfOtherIsNewer() {
    NodeName newest = self;
    StateVersion highest = version;
    for (NodeName node : managers) {
      StateVersion other = otherManager(node).flatMap(ManagerHealth::newestState).orElse(version);
      if (other.compareTo(highest) > 0) {
        newest = node;
        highest = other;
      }
    }
    if (!newest.equals(self)) {
      throw ApiException.conflict(
          "cannot recover on %s: the manager on %s has a newer copy of the cluster state"
              .formatted(self, newest),
          "run on %s: pcctl cluster recover".formatted(newest));
    }
  }
}
