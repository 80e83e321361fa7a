package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.value.NodeName;

class RaftMemberViewTest {
  private static final ClusterStatus.Manager LEADER =
      manager("pi1", ClusterStatus.ManagerState.LEADER);
  private static final ClusterStatus.Manager SECOND =
      manager("pi2", ClusterStatus.ManagerState.REACHABLE);

  @Test
  void requiresAllMembersToBeReachable() {
    ClusterStatus.Manager unreachable = manager("pi3", ClusterStatus.ManagerState.UNREACHABLE);
    ClusterStatus.Manager third = manager("pi3", ClusterStatus.ManagerState.REACHABLE);

    assertTrue(new RaftMemberView(List.of(LEADER, SECOND, third)).areAllReachable(3));
    assertFalse(new RaftMemberView(List.of(LEADER, SECOND, unreachable)).areAllReachable(3));
    assertFalse(new RaftMemberView(List.of(LEADER, SECOND)).areAllReachable(3));
    assertFalse(new RaftMemberView(List.of()).areAllReachable(1));
  }

  private static ClusterStatus.Manager manager(String node, ClusterStatus.ManagerState state) {
    return new ClusterStatus.Manager(new NodeName(node), state);
  }
}
