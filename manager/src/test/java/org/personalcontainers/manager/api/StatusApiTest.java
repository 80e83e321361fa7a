package org.personalcontainers.manager.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.personalcontainers.manager.store.Eventually.eventually;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.store.FollowerProgress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.transport.http.RequestTarget;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;

/** Tests the status endpoint, with and without long polling. */
class StatusApiTest {
  private static final RemotePeer ANNA = new RemotePeer.LocalUser("anna", "pcctl");
  private static final NodeName PI2 = new NodeName("pi2");

  private final ApiFixture fixture = ApiFixture.of("nothing-to-do");
  private final ManagerApi api = fixture.api();

  @Test
  void longPollReturnsWhenStatusChanges() throws Exception {
    ClusterStatus first = read(ClusterStatus.class, get("/v1/status"));
    assertEquals(ClusterStatus.State.CONVERGED, first.state());
    RequestTarget longPoll =
        RequestTarget.of("/v1/status").with("hash", first.hash()).with("wait", "20");
    var pending = new java.util.concurrent.FutureTask<>(() -> call("GET", longPoll, new byte[0]));
    Thread.ofVirtual().start(pending);
    fixture
        .cluster()
        .observe(
            new NodeName("pi2"),
            new org.personalcontainers.core.node.Observation.Unreachable(
                "no route", Duration.ofSeconds(9)));
    ClusterStatus second =
        read(ClusterStatus.class, pending.get(15, java.util.concurrent.TimeUnit.SECONDS));
    assertNotEquals(first.hash(), second.hash());
    assertEquals(ClusterStatus.NodeState.SLOW, second.nodes().get(1).state());
    assertEquals(Optional.of(0L), second.nodes().get(1).ageSeconds());
  }

  /** Otherwise a client that waits for a stable status would wait forever. */
  @Test
  void reasonForUnreachableNodeDoesNotAffectHash() throws InterruptedException {
    String hash = hashWhileUnreachable("cannot connect to 192.168.1.12: No route to host");
    assertEquals(hash, hashWhileUnreachable("timed out"));
  }

  private String hashWhileUnreachable(String reason) throws InterruptedException {
    fixture.cluster().observe(PI2, new Observation.Unreachable(reason, Duration.ofSeconds(9)));
    ClusterStatus status = read(ClusterStatus.class, get("/v1/status"));
    assertEquals(reason, status.nodes().get(1).note());
    return status.hash();
  }

  /**
   * This happens after a failed upgrade. Operators rely on the status before they upgrade the next
   * node.
   */
  @Test
  void blockedWhileManagerOnReachableNodeIsUnreachable() throws InterruptedException {
    setPi2LastContact(Duration.ofSeconds(2));
    assertEquals(
        ClusterStatus.State.CONVERGED, read(ClusterStatus.class, get("/v1/status")).state());
    setPi2LastContact(Duration.ofSeconds(9));
    ClusterStatus status = read(ClusterStatus.class, get("/v1/status"));
    assertEquals(ClusterStatus.State.BLOCKED, status.state());
  }

  /** The store does not change when the manager responds again. */
  @Test
  void longPollReturnsSoonAfterManagerRecovers() throws Exception {
    setPi2LastContact(Duration.ofSeconds(9));
    String hash = read(ClusterStatus.class, get("/v1/status")).hash();
    RequestTarget longPoll = RequestTarget.of("/v1/status").with("hash", hash).with("wait", "20");
    var pending = new java.util.concurrent.FutureTask<>(() -> call("GET", longPoll, new byte[0]));
    Thread.ofVirtual().start(pending);
    eventually("the long poll to start", () -> fixture.cluster().waits() > 0);
    setPi2LastContact(Duration.ofMillis(200));
    ClusterStatus recovered =
        read(ClusterStatus.class, pending.get(15, java.util.concurrent.TimeUnit.SECONDS));
    assertEquals(ClusterStatus.State.CONVERGED, recovered.state());
  }

  private void setPi2LastContact(Duration ago) {
    fixture.cluster().connect(new MemberId(PI2, "cd".repeat(8)), new FollowerProgress(0, ago));
  }

  /** Healing can take hours, and never finishes after a split-brain. */
  @Test
  void convergedWhileFilesAreHealing() throws InterruptedException {
    ClusterStatus status = status(ApiFixture.of("files-to-heal"));
    assertEquals(ClusterStatus.State.CONVERGED, status.state());
    assertEquals(List.of(), status.next());
  }

  @Test
  void hidesJustJoinedMemberWithoutName() throws InterruptedException {
    observeMember(SwarmNode.State.UNKNOWN);
    assertEquals(3, read(ClusterStatus.class, get("/v1/status")).nodes().size());
    observeMember(SwarmNode.State.READY);
    List<ClusterStatus.Node> nodes = read(ClusterStatus.class, get("/v1/status")).nodes();
    assertEquals(ClusterStatus.NodeState.UNMANAGED, nodes.getLast().state());
    assertEquals(4, nodes.size());
  }

  /** Adds a swarm member with a missing or invalid host name. */
  private void observeMember(SwarmNode.State state) {
    SwarmNode member =
        new SwarmNode(
            new SwarmNodeId("k3g83k84d88u"),
            new NodeName("k3g83k84d88u"),
            new IpAddress("192.168.1.19"),
            SwarmRole.MANAGER,
            Availability.ACTIVE,
            new TreeMap<>(),
            state,
            7);
    fixture
        .cluster()
        .lastPass()
        .orElseThrow()
        .input()
        .statuses()
        .forEach((node, status) ->
            fixture
                .cluster()
                .observe(
                    node,
                    new Observation.Reachable(
                        status.withCluster(
                            status.cluster().map(observed -> observed.withNode(member))),
                        List.of())));
  }

  @Test
  void longPollTimesOutWithSameStatus() throws InterruptedException {
    String hash = read(ClusterStatus.class, get("/v1/status")).hash();
    RequestTarget longPoll = RequestTarget.of("/v1/status").with("hash", hash).with("wait", "1");
    assertEquals(hash, read(ClusterStatus.class, call("GET", longPoll, new byte[0])).hash());
  }

  /** The spec has a macvlan network, and one node has no interface for it. */
  @Test
  void toleratedDifferenceIsListedButDoesNotBlock() throws InterruptedException {
    ApiFixture lan = ApiFixture.of("macvlan-parent-missing");
    while (lan.cluster().lastPass().stream().anyMatch(pass -> !pass.plan().steps().isEmpty())) {
      lan.cluster().awaitChange(lan.cluster().changes(), Duration.ofSeconds(1));
    }
    ClusterStatus status = status(lan);
    assertEquals(ClusterStatus.State.CONVERGED, status.state());
    assertEquals(
        List.of(PlanResponse.Kind.UNMANAGED),
        status.waiting().stream().map(PlanResponse.Wait::kind).toList());
  }

  private static ClusterStatus status(ApiFixture fixture) throws InterruptedException {
    ServerRequest request =
        new ServerRequest("GET", "/v1/status", new TreeMap<>(), new byte[0], ANNA);
    return read(ClusterStatus.class, fixture.api().handle(request));
  }

  private ServerResponse get(String path) throws InterruptedException {
    return call("GET", RequestTarget.of(path), new byte[0]);
  }

  private ServerResponse call(String method, RequestTarget target, byte[] body)
      throws InterruptedException {
    return api.handle(new ServerRequest(method, target.path(), target.query(), body, ANNA));
  }

  private static <T> T read(Class<T> type, ServerResponse response) {
    return JsonCodec.of(type).read(response.body());
  }
}
