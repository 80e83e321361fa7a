package org.personalcontainers.manager.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.access.AccessApi;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.api.monitoring.ClusterUpdate;
import org.personalcontainers.core.api.monitoring.MonitoringApi;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.TlsIdentity;

/** Watches an in-memory cluster, with a short interval. */
@Timeout(30)
class WatchEndpointTest {
  private final UserApiFixture users = new UserApiFixture("nothing-to-do");
  private final ApiFixture fixture = users.fixture();
  private final List<Thread> threads = new ArrayList<>();
  private volatile RequestHandler leader = users.api();
  private final WatchEndpoint endpoint =
      new WatchEndpoint(
          fixture.context(),
          ApiFixture.PI1,
          fixture.usage(),
          request -> leader.handle(request),
          Duration.ofMillis(20));
  private final ApiRouter router =
      new ApiRouter(List.of(endpoint.route()), users.api().authenticator()::refresh);

  /** Decodes one message for each flush. */
  private static final class Page extends ByteArrayOutputStream {
    private final BlockingQueue<ClusterUpdate> updates = new LinkedBlockingQueue<>();
    private final CountDownLatch started = new CountDownLatch(1);

    @Override
    public void flush() {
      String text = toString(StandardCharsets.UTF_8);
      reset();
      assertTrue(text.matches("data: .*\n\n"), text);
      byte[] json = text.substring("data: ".length()).getBytes(StandardCharsets.UTF_8);
      updates.add(JsonCodec.large(ClusterUpdate.class).read(json));
      started.countDown();
    }

    ClusterUpdate await(Predicate<ClusterUpdate> condition) throws InterruptedException {
      ClusterUpdate update = updates.take();
      while (!condition.test(update)) {
        update = updates.take();
      }
      return update;
    }
  }

  private ServerResponse request(UserApiFixture.Client client) throws InterruptedException {
    ServerRequest request = client.request(MonitoringApi.WATCH.call());
    return router.handle(request, users.api().authenticate(request));
  }

  /** Returns after the first message. */
  private Page open(UserApiFixture.Client client) throws InterruptedException {
    ServerResponse.StreamBody body = request(client).streamBody().orElseThrow();
    Page page = new Page();
    threads.add(
        Thread.startVirtualThread(
            new FutureTask<>(() -> {
              body.writeTo(page);
              return page;
            })));
    page.started.await();
    return page;
  }

  @AfterEach
  void closeStreams() throws InterruptedException {
    fixture.eventLog().shutDown();
    for (Thread thread : threads) {
      thread.join();
    }
  }

  @Test
  void sendsChangesAndOmitsUnchangedData() throws InterruptedException {
    Page page = open(UserApiFixture.ROOT);
    page.await(update -> update.stacks().isPresent());

    fixture.cluster().observe(ApiFixture.PI1, new Observation.Unreachable("off", Duration.ZERO));

    page.await(update ->
        update
            .status()
            .filter(status -> status.nodes().getFirst().state() != ClusterStatus.NodeState.READY)
            .isPresent());
    page.await(update -> update.status().isEmpty() && update.stacks().isEmpty());
  }

  @Test
  void reportsStaleDataUntilLeaderIsBack() throws InterruptedException {
    Page page = open(UserApiFixture.ROOT);
    page.await(update -> !update.stale());

    fixture.cluster().allowReadOnlyObservations();
    fixture.cluster().loseLeader();
    assertTrue(
        page.await(
                update -> update.status().filter(status -> status.leader().isEmpty()).isPresent())
            .stale());

    fixture.cluster().lead();
    page.await(update -> !update.stale());
  }

  @Test
  void sendsHeartbeatsAndSharesRequestsWhileLeaderDoesNotRespond() throws InterruptedException {
    Semaphore requests = new Semaphore(0);
    CountDownLatch respond = new CountDownLatch(1);
    leader =
        request -> {
          requests.release();
          respond.await();
          return users.api().handle(request);
        };
    List<Page> pages = List.of(open(UserApiFixture.ROOT), open(UserApiFixture.ROOT));
    requests.acquire(2);

    for (Page page : pages) {
      assertTrue(page.await(update -> update.status().isEmpty()).stale());
    }
    assertEquals(0, requests.availablePermits());

    respond.countDown();
    for (Page page : pages) {
      assertFalse(page.await(update -> update.status().isPresent()).stale());
    }
  }

  /** Only the leader's cluster has a stack. */
  @Test
  void followerStreamsDataOfLeader() throws Exception {
    TlsIdentity identity = fixture.identity();
    Supplier<ClusterTls> tls = () -> ClusterTls.of(identity);
    InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (BoundedHttpServer server =
        BoundedHttpServer.tls(
            anyPort, tls, ServerLimits.forDaemon(), ApiFixture.of("stack-runs").api())) {
      fixture
          .cluster()
          .change(state ->
              new StateChangeRequest.Proposal.Accepted(
                  LeaderForwarderTest.withLoopbackLeader(state)));
      fixture.cluster().follow(new MemberId(ApiFixture.PI1, "ab".repeat(8)));
      leader = new LeaderForwarder(users.api(), fixture.cluster(), tls, server.address().getPort());

      ClusterUpdate update = open(UserApiFixture.ROOT).await(next -> next.stacks().isPresent());

      assertEquals("blog", update.stacks().orElseThrow().stacks().getFirst().name().value());
    }
  }

  @Test
  void endsWhenUserIsRemoved() throws InterruptedException {
    open(users.add("anna", UserRole.VIEWER));

    users.ok(UserApiFixture.ROOT, UserApiFixture.forUser(AccessApi.REMOVE_USER, "anna"));

    assertTrue(threads.getFirst().join(Duration.ofSeconds(20)));
  }

  @Test
  void limitsStreamsPerUserAndInTotal() throws InterruptedException {
    UserApiFixture.Client anna = users.add("anna", UserRole.VIEWER);
    while (threads.size() < WatchEndpoint.MAX_STREAMS_PER_USER) {
      open(anna);
    }
    assertEquals(429, request(anna).status());
    while (threads.size() < WatchEndpoint.MAX_STREAMS) {
      open(UserApiFixture.ROOT);
    }
    assertEquals(429, request(UserApiFixture.ROOT).status());

    threads.getFirst().interrupt();
    threads.getFirst().join();

    assertEquals(200, request(anna).status());
  }
}
