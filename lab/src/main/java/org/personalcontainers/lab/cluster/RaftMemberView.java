package org.personalcontainers.lab.cluster;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.lab.real.RealNode;

/** The Raft members as the leader reports them. */
public record RaftMemberView(List<ClusterStatus.Manager> all) {
  public RaftMemberView {
    all = List.copyOf(all);
  }

  /** Queries the given running nodes. Returns an empty view if there is no leader. */
  public static RaftMemberView of(List<RealNode> nodes) {
    return nodes.stream()
        .flatMap(node -> fromLeader(node).stream())
        .findFirst()
        .orElseGet(() -> new RaftMemberView(List.of()));
  }

  /** Ignores the status of a manager that has no leader or only cached observations. */
  private static Optional<RaftMemberView> fromLeader(RealNode node) {
    return DaemonSocket.MANAGER
        .get(node, "/v1/status", JsonCodec.of(ClusterStatus.class))
        .filter(status -> status.leader().isPresent() && status.cached().isEmpty())
        .map(status -> new RaftMemberView(status.managers()));
  }

  /** Returns true if there are exactly this many members and all are reachable. */
  public boolean areAllReachable(int expected) {
    return all.size() == expected
        && all.stream()
            .noneMatch(member -> member.state() == ClusterStatus.ManagerState.UNREACHABLE);
  }
}
