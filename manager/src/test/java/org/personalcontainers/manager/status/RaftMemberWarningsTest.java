package org.personalcontainers.manager.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.ClusterStatus;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.cluster.ClusterAccess;
import org.personalcontainers.manager.cluster.ClusterSnapshot;
import org.personalcontainers.manager.cluster.FakeClusterAccess;
import org.personalcontainers.manager.store.FollowerProgress;
import org.personalcontainers.manager.store.MemberId;

/** One node's manager is not a Raft member or is unreachable, and the reason is known. */
final class RaftMemberWarningsTest {
  private static final NodeName PI2 = new NodeName("pi2");

  private final FakeClusterAccess cluster = ApiFixture.of("nothing-to-do").cluster();

  private ClusterStatus missing(String reason) {
    cluster.setRaftMembers(ApiFixture.PI1, new NodeName("pi3"));
    return status(reason);
  }

  private ClusterStatus unreachable(String reason) {
    cluster.connect(
        new MemberId(PI2, "cd".repeat(8)), new FollowerProgress(0, Duration.ofSeconds(9)));
    return status(reason);
  }

  private ClusterStatus status(String reason) {
    SortedMap<NodeName, String> unreachableReasons = new TreeMap<>(Map.of(PI2, reason));
    Object proxy =
        Proxy.newProxyInstance(
            ClusterAccess.class.getClassLoader(),
            new Class<?>[] {ClusterAccess.class},
            (_, method, arguments) ->
                method.getName().equals("unreachableManagers")
                    ? unreachableReasons
                    : method.invoke(cluster, arguments));
    ClusterSnapshot snapshot = ClusterSnapshot.of(cluster.lastPass().orElseThrow());
    return new StatusView((ClusterAccess) proxy, ApiFixture.PI1)
        .of(snapshot, Optional.of(ApiFixture.PI1));
  }

  @Test
  void reportsReasonForMissingMember() {
    assertEquals(
        "the manager on pi2 does not have a copy of the cluster state yet: its package is not"
            + " installed",
        missing("its package is not installed").waiting().getLast().text());
  }

  @Test
  void reportsReasonForUnreachableMember() {
    assertEquals(
        "the manager on pi2 is unreachable: systemd failed to enable it",
        unreachable("systemd failed to enable it").waiting().getLast().text());
  }

  /** Otherwise a client that waits for a stable status would wait forever. */
  @Test
  void reasonForMissingMemberDoesNotAffectHash() {
    assertEquals(missing("it does not start").hash(), missing("timed out").hash());
  }

  @Test
  void reasonForUnreachableMemberDoesNotAffectHash() {
    assertEquals(unreachable("it does not start").hash(), unreachable("timed out").hash());
  }
}
