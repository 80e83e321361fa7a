package org.personalcontainers.manager.monitoring.status;

import java.time.Duration;
import java.util.List;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.api.monitoring.ClusterStatus.ManagerState;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.state.ClusterAccess;
import org.personalcontainers.manager.store.FollowerProgress;
import org.personalcontainers.manager.store.RaftRole;

/**
 * Builds the API representation of the Raft members.
 *
 * @param self this manager's node
 */
public record ManagerView(ClusterAccess cluster, NodeName self) {
  /** The leader sends several heartbeats per second. This matches the election timeout. */
  private static final Duration UNREACHABLE_AFTER = Duration.ofSeconds(4);

  public List<ClusterStatus.Manager> all() {
    return cluster.raftMembers().stream()
        .map(member -> new ClusterStatus.Manager(member, status(member)))
        .toList();
  }

  private ManagerState status(NodeName member) {
    return switch (cluster.raftRole()) {
      case RaftRole.Leader leader ->
          member.equals(self) ? ManagerState.LEADER : statusFromHeartbeats(member);
      case RaftRole.Follower(var leader, long term) ->
          member.equals(leader.node()) ? ManagerState.LEADER : statusFromGroupView(member);
      case RaftRole.NoLeader none -> statusFromGroupView(member);
    };
  }

  private ManagerState statusFromHeartbeats(NodeName member) {
    boolean reachable =
        cluster.followers().entrySet().stream()
            .filter(follower -> follower.getKey().node().equals(member))
            .anyMatch(follower -> !isUnreachable(follower.getValue()));
    return reachable ? ManagerState.REACHABLE : ManagerState.UNREACHABLE;
  }

  static boolean isUnreachable(FollowerProgress follower) {
    return follower.sinceLastResponse().compareTo(UNREACHABLE_AFTER) >= 0;
  }

  /** Only the leader has heartbeats from all members, so other managers use the group view. */
  private ManagerState statusFromGroupView(NodeName member) {
    return member.equals(self) || cluster.peers().connected().contains(member)
        ? ManagerState.REACHABLE
        : ManagerState.UNREACHABLE;
  }
}
