package org.personalcontainers.manager.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.control.SpecRevision;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.TlsIdentity;

/** A follower forwards requests to a leader on 127.0.0.1 over real TLS. */
class LeaderForwarderTest {
  private final ApiFixture fixture = ApiFixture.of("nothing-to-do");
  private final TlsIdentity manager = fixture.identity();
  private final List<String> received = new ArrayList<>();

  @Test
  void forwardsRequestWithUserName() throws Exception {
    try (BoundedHttpServer leader = leader()) {
      ServerResponse response = follower(leader.address().getPort()).handle(put());
      assertEquals("from the leader", new String(response.body(), StandardCharsets.UTF_8));
      assertEquals(List.of("manager pi1 PUT /v1/spec for anna"), received);
    }
  }

  @Test
  void checksBrowserLoginAndReturnsCookieFromLeader() throws Exception {
    UserApiFixture users = new UserApiFixture("nothing-to-do");
    users.ok(UserApiFixture.ROOT, UserApiFixture.addition("anna", UserRole.VIEWER));
    var login =
        BrowserSessionTest.login(
            users.ok(UserApiFixture.ROOT, BrowserSessionTest.link("anna")).code());
    try (BoundedHttpServer leader =
        BoundedHttpServer.tls(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            () -> ClusterTls.of(manager),
            ServerLimits.forDaemon(),
            users.api())) {
      LeaderForwarder follower = follower(leader.address().getPort());
      var page = UserApiFixture.ANONYMOUS.with("x-requested-with", "fetch");

      assertEquals(403, follower.handle(UserApiFixture.ANONYMOUS.request(login)).status());
      assertTrue(follower.handle(page.request(login)).cookie().isPresent());
    }
  }

  @Test
  void servesLocalStateIfLeaderIsUnreachable() throws Exception {
    int closedPort;
    try (BoundedHttpServer stopped = leader()) {
      closedPort = stopped.address().getPort();
    }
    LeaderForwarder follower = follower(closedPort);
    assertEquals(200, follower.handle(get("/v1/spec")).status());
    assertEquals(503, follower.handle(get("/v1/status")).status());
    assertTrue(received.isEmpty(), received.toString());
  }

  @Test
  void usesHttpsIfGroupLosesRequests() throws Exception {
    try (BoundedHttpServer leader = leader()) {
      LeaderForwarder follower = follower(leader.address().getPort());
      fixture.cluster().connect(new UnresponsiveLeader(ApiFixture.PI1));

      assertEquals(200, follower.handle(get("/v1/status")).status());
      assertEquals(
          200,
          assertTimeoutPreemptively(Duration.ofSeconds(20), () -> follower.handle(put())).status());
      assertEquals(
          List.of("manager pi1 GET /v1/status for anna", "manager pi1 PUT /v1/spec for anna"),
          received);
    }
  }

  @Test
  void changeDoesNotDependOnGroup() throws Exception {
    try (BoundedHttpServer leader = leader()) {
      LeaderForwarder follower = follower(leader.address().getPort());
      fixture.cluster().connect(new UnresponsiveLeader(ApiFixture.PI1));

      assertTimeoutPreemptively(Duration.ofSeconds(20), () -> follower.handle(put()));

      assertEquals(List.of("manager pi1 PUT /v1/spec for anna"), received);
    }
  }

  @Test
  void keepsWaitingForGroupIfHttpsFails() throws Exception {
    try (ServerSocket broken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      LeaderForwarder follower = follower(broken.getLocalPort());
      fixture.cluster().connect(new UnresponsiveLeader(ApiFixture.PI1));
      FutureTask<ServerResponse> task = new FutureTask<>(() -> follower.handle(get("/v1/spec")));
      Thread.startVirtualThread(task);

      broken.accept().close();

      assertThrows(TimeoutException.class, () -> task.get(500, TimeUnit.MILLISECONDS));
      task.cancel(true);
    }
  }

  @Test
  void servesStatusItselfIfLeaderNeverResponds() throws Exception {
    try (BoundedHttpServer leader =
        BoundedHttpServer.tls(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            () -> ClusterTls.of(manager),
            ServerLimits.forDaemon(),
            _ -> {
              new CountDownLatch(1).await();
              return ServerResponse.noContent();
            })) {
      LeaderForwarder follower = follower(leader.address().getPort());
      fixture.cluster().allowReadOnlyObservations();

      assertEquals(
          200,
          assertTimeoutPreemptively(
                  Duration.ofSeconds(20), () -> follower.handle(get("/v1/status")))
              .status());
    }
  }

  @Test
  void stopsWaitingWhenLeaderChanges() throws Exception {
    assertEquals(200, sendWhileLeaderIsPartitioned(get("/v1/status")).status());
  }

  @Test
  void interruptedChangeSuggestsCheckingHistory() throws Exception {
    String body = errorBody(put());
    assertTrue(body.contains("no longer the leader"), body);
    assertTrue(body.contains("check the result with: pcctl cluster history"), body);
  }

  /**
   * A repeated rollback would go back two revisions, and the cluster history does not show stack
   * changes.
   */
  @Test
  void interruptedRollbackSuggestsCheckingStack() throws Exception {
    String body = errorBody(request("POST", "/v1/stacks/blog/rollback", new byte[0]));
    assertTrue(body.contains("before you retry, check the result with: pcctl stack ps blog"), body);
  }

  @Test
  void newLeaderDoesNotRunCancelledRequest() throws Exception {
    ServerRequest revocation = request("DELETE", "/v1/keys/4f7a09c1deadbeef", new byte[0]);
    errorBody(revocation);
    assertEquals(List.of(), fixture.revoked());
    assertEquals(
        204,
        fixture.api().handle(revocation).status(),
        "the request succeeds when it is sent again");
  }

  private String errorBody(ServerRequest change) throws Exception {
    ServerResponse response = sendWhileLeaderIsPartitioned(change);
    assertEquals(503, response.status());
    return new String(response.body(), StandardCharsets.UTF_8);
  }

  /** The leader never responds, and the follower becomes leader in the meantime. */
  private ServerResponse sendWhileLeaderIsPartitioned(ServerRequest request) throws Exception {
    UnresponsiveLeader unresponsive = new UnresponsiveLeader(ApiFixture.PI1);
    LeaderForwarder follower = follower(0);
    fixture.cluster().connect(unresponsive);
    FutureTask<ServerResponse> task = new FutureTask<>(() -> follower.handle(request));
    Thread.startVirtualThread(task);
    Thread forwardingThread = unresponsive.awaitRequest();
    fixture.cluster().lead();
    ServerResponse response = task.get(20, TimeUnit.SECONDS);
    forwardingThread.join();
    return response;
  }

  private BoundedHttpServer leader() throws IOException {
    return BoundedHttpServer.tls(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
        () -> ClusterTls.of(manager),
        ServerLimits.forDaemon(),
        request -> {
          RemotePeer.Certified peer = (RemotePeer.Certified) request.peer();
          String role = peer.role().name().toLowerCase(java.util.Locale.ROOT);
          received.add(
              "%s %s %s %s for %s"
                  .formatted(
                      role,
                      peer.name(),
                      request.method(),
                      request.path(),
                      fixture.api().authenticate(request).name()));
          return ServerResponse.text(200, "from the leader");
        });
  }

  /** Points the leader's address in the spec at this machine. */
  private LeaderForwarder follower(int port) {
    fixture
        .cluster()
        .change(state ->
            new org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal
                .Accepted(withLoopbackLeader(state)));
    fixture.cluster().follow(new MemberId(ApiFixture.PI1, "ab".repeat(8)));
    return new LeaderForwarder(
        fixture.api(), fixture.cluster(), () -> ClusterTls.of(manager), port);
  }

  static ClusterState withLoopbackLeader(ClusterState state) {
    TreeMap<NodeName, NodeSpec> nodes = new TreeMap<>(state.spec().nodes());
    nodes.put(ApiFixture.PI1, NodeSpec.of(ApiFixture.PI1, new IpAddress("127.0.0.1")));
    return state.withSpec(state.spec().withNodes(nodes));
  }

  private static ServerRequest get(String path) {
    return request("GET", path, new byte[0]);
  }

  private static ServerRequest request(String method, String path, byte[] body) {
    return new ServerRequest(
        method, path, new TreeMap<>(), body, new RemotePeer.LocalUser("anna", "pcctl"));
  }

  private static ServerRequest put() {
    byte[] body = JsonCodec.of(SpecRevision.class).write(new SpecRevision(1, "cluster: x\n"));
    return request("PUT", "/v1/spec", body);
  }
}
