package org.personalcontainers.manager.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.api.monitoring.EventList;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.control.state.CachedObservations;
import org.personalcontainers.manager.control.state.ManagerPeers;
import org.personalcontainers.manager.store.FollowerProgress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.RemotePeer;

/** Tests how a manager reports its peers and forwards requests to them. */
class ManagerPeersTest {
  private static final NodeName PI2 = new NodeName("pi2");
  private static final NodeName PI3 = new NodeName("pi3");
  private static final MemberId TWO = new MemberId(PI2, "cd".repeat(8));
  private static final MemberId THREE = new MemberId(PI3, "ef".repeat(8));

  private final ApiFixture fixture = ApiFixture.of("nothing-to-do");
  private final List<String> forwarded = new ArrayList<>();

  /** Connected peers that either respond to forwarded requests or are too busy. */
  private record FakePeers(
      SortedSet<NodeName> connected,
      Optional<CachedObservations> cachedObservations,
      List<String> forwarded,
      boolean busy)
      implements ManagerPeers {
    @Override
    public long viewChanges() {
      return 3;
    }

    @Override
    public ServerResponse forward(NodeName to, ServerRequest request, Caller caller)
        throws IOException {
      if (busy) {
        throw new NotForwardedException("too many requests");
      }
      forwarded.add(caller.name() + " to " + to + ": " + request.method() + " " + request.path());
      return ServerResponse.text(200, "from the leader");
    }
  }

  /** Makes HTTPS connections to the leader fail quickly. */
  @BeforeEach
  void pointLeaderAtLoopback() {
    fixture
        .cluster()
        .change(state ->
            new StateChangeRequest.Proposal.Accepted(state.withSpec(withLoopbackLeader(state))));
  }

  private static ClusterSpec withLoopbackLeader(ClusterState state) {
    TreeMap<NodeName, NodeSpec> nodes = new TreeMap<>(state.spec().nodes());
    nodes.put(PI2, NodeSpec.of(PI2, new IpAddress("127.0.0.1")));
    return state.spec().withNodes(nodes);
  }

  private void connectPeers(
      boolean busy, Optional<CachedObservations> cachedObservations, NodeName... connected) {
    fixture
        .cluster()
        .connect(
            new FakePeers(new TreeSet<>(List.of(connected)), cachedObservations, forwarded, busy));
  }

  private ServerResponse send(String path) throws InterruptedException {
    return send(path, new TreeMap<>());
  }

  private ServerResponse send(String path, SortedMap<String, String> query)
      throws InterruptedException {
    LeaderForwarder forwarder =
        new LeaderForwarder(
            fixture.api(),
            fixture.cluster(),
            () -> ClusterTls.of(fixture.identity()),
            unusedPort());
    return forwarder.handle(
        new ServerRequest(
            "GET", path, query, new byte[0], new RemotePeer.LocalUser("anna", "pcctl")));
  }

  private static int unusedPort() {
    try (var socket = java.nio.channels.ServerSocketChannel.open()) {
      socket.bind(new InetSocketAddress(java.net.InetAddress.getLoopbackAddress(), 0));
      return ((InetSocketAddress) socket.getLocalAddress()).getPort();
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  private ClusterStatus status() throws InterruptedException {
    ServerResponse response = send("/v1/status");
    assertEquals(200, response.status(), new String(response.body(), StandardCharsets.UTF_8));
    return JsonCodec.of(ClusterStatus.class).read(response.body());
  }

  private void addFollowers() {
    fixture.cluster().connect(TWO, new FollowerProgress(0, Duration.ofMillis(200)));
    fixture.cluster().connect(THREE, new FollowerProgress(9, Duration.ofSeconds(4)));
  }

  @Test
  void leaderReportsReachabilityOfMembers() throws InterruptedException {
    addFollowers();
    assertEquals(
        List.of(
            new ClusterStatus.Manager(ApiFixture.PI1, ClusterStatus.ManagerState.LEADER),
            new ClusterStatus.Manager(PI2, ClusterStatus.ManagerState.REACHABLE),
            new ClusterStatus.Manager(PI3, ClusterStatus.ManagerState.UNREACHABLE)),
        status().managers());
  }

  @Test
  void followerForwardsRequestsToLeader() throws InterruptedException {
    fixture.cluster().follow(TWO);
    connectPeers(false, Optional.empty(), ApiFixture.PI1, PI2);
    assertEquals("from the leader", new String(send("/v1/spec").body(), StandardCharsets.UTF_8));
    assertEquals(List.of("anna to pi2: GET /v1/spec"), forwarded);
  }

  @Test
  void followerListsItsOwnEventsOnlyWhileDisconnectedFromLeader() throws InterruptedException {
    fixture.cluster().follow(TWO);
    connectPeers(false, Optional.empty(), ApiFixture.PI1);
    assertEquals(List.of(), JsonCodec.of(EventList.class).read(send("/v1/events").body()).all());
    assertEquals(List.of(), forwarded);
    connectPeers(false, Optional.empty(), ApiFixture.PI1, PI2);
    send("/v1/events");
    assertEquals(List.of("anna to pi2: GET /v1/events"), forwarded);
  }

  @Test
  void showsCachedObservationsIfLeaderDoesNotRespond() throws InterruptedException {
    addFollowers();
    TreeMap<NodeName, Observation> nodes =
        new TreeMap<>(fixture.cluster().lastPass().orElseThrow().input().observations());
    nodes.put(PI3, new Observation.Unreachable("no route", Duration.ofSeconds(9)));
    fixture.cluster().follow(TWO);
    connectPeers(
        true,
        Optional.of(new CachedObservations(PI2, nodes, Duration.ofSeconds(7))),
        ApiFixture.PI1,
        PI2);
    ClusterStatus status = status();
    assertEquals(Optional.of(new ClusterStatus.CacheInfo(PI2, 7)), status.cached());
    assertEquals(
        ClusterStatus.State.RECONCILING,
        status.state(),
        "cached observations must not be reported as converged");
    assertEquals("no route", status.nodes().getLast().note());
    assertEquals(200, send("/v1/stacks").status());
    TreeMap<String, String> own = new TreeMap<>(Map.of("leader_only", "true"));
    assertEquals(
        503,
        send("/v1/stacks", own).status(),
        "leader_only=true must not accept cached observations");
    assertEquals(
        List.of(
            ClusterStatus.ManagerState.REACHABLE,
            ClusterStatus.ManagerState.LEADER,
            ClusterStatus.ManagerState.UNREACHABLE),
        status.managers().stream().map(ClusterStatus.Manager::state).toList());
    assertTrue(forwarded.isEmpty());
  }
}
