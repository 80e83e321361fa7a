package org.personalcontainers.manager.control.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.control.agents.FakeAgents;
import org.personalcontainers.manager.control.reconciler.ClusterStateDocument;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.monitoring.status.LeaderProblems;
import org.personalcontainers.manager.monitoring.status.StatusView;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.InMemoryRaftGroup;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.events.EventLog;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/** The leader cannot reconcile because each disk write takes three seconds. */
class StalledLeaderTest {
  private final ReconcilePass pass =
      ApiFixture.of("nothing-to-do").cluster().lastPass().orElseThrow();
  private final ReconcileRecorder recorder =
      new ReconcileRecorder(new EventLog(ApiFixture.PI1, InstantSource.system()));
  private final DocumentStore store =
      new InMemoryRaftGroup()
          .bootstrap(
              new MemberId(ApiFixture.PI1, "ab".repeat(8)),
              new MemberAddress("192.168.1.11", 7673));

  /** No peer is connected, but cached observations exist. */
  private record CachedOnlyPeers(CachedObservations last) implements ManagerPeers {
    @Override
    public SortedSet<NodeName> connected() {
      return Collections.emptySortedSet();
    }

    @Override
    public long viewChanges() {
      return 1;
    }

    @Override
    public Optional<CachedObservations> cachedObservations() {
      return Optional.of(last);
    }

    @Override
    public ServerResponse forward(NodeName to, ServerRequest request, Caller caller)
        throws NotForwardedException {
      throw new NotForwardedException("no other manager is connected");
    }
  }

  @BeforeEach
  void storeState() {
    store.commit(
        store.role().term(),
        List.of(ClusterStateDocument.write(pass.state(), DocumentWrite.ABSENT)));
  }

  private void failLeaderLoop(String reason) {
    recorder.onLeadershipStarted(store.role().term());
    recorder.onLeadershipEnded(reason, false);
  }

  private ClusterStatus status(ManagerPeers peers) {
    ClusterAccess cluster = new RaftClusterAccess(store, (change, callback) -> {}, recorder, peers);
    ApiContext context =
        new ApiContext(
            cluster,
            InstantSource.system(),
            new EventLog(ApiFixture.PI1, InstantSource.system()),
            new FakeAgents());
    return new StatusView(cluster, ApiFixture.PI1)
        .of(context.snapshot(), context.leader(ApiFixture.PI1));
  }

  @Test
  void reportsStallWithoutChangingHashOnEachAttempt() {
    ManagerPeers cachedOnly =
        new CachedOnlyPeers(
            new CachedObservations(
                ApiFixture.PI1, pass.input().observations(), Duration.ofSeconds(2)));
    failLeaderLoop("too slow");
    assertEquals(
        ClusterStatus.State.RECONCILING, status(cachedOnly).state(), "one failure is normal");
    failLeaderLoop("too slow");
    ClusterStatus status = status(cachedOnly);
    assertEquals(ClusterStatus.State.BLOCKED, status.state());
    ClusterAccess cluster =
        new RaftClusterAccess(store, (change, callback) -> {}, recorder, cachedOnly);
    assertEquals(
        new LeaderProblems.ManagerProblem(
            LeaderProblems.ManagerProblem.Kind.STALLED, Optional.of("too slow")),
        LeaderProblems.of(pass.input(), cluster, ApiFixture.PI1).managers().get(ApiFixture.PI1));
    failLeaderLoop("far too slow");
    assertEquals(status.hash(), status(cachedOnly).hash());
    recorder.onPlanned(pass);
    assertEquals(
        Optional.empty(),
        status(cachedOnly).cached(),
        "the leader shows its own observations again");
  }

  @Test
  void errorNamesStallIfNothingIsCached() {
    failLeaderLoop("too slow");
    failLeaderLoop("too slow");
    ApiException rejected = assertThrows(ApiException.class, () -> status(ManagerPeers.none()));
    assertEquals(
        "this manager is the leader but cannot reconcile: too slow", rejected.getMessage());
  }
}
