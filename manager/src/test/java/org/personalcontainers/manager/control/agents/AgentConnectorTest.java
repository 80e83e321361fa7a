package org.personalcontainers.manager.control.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.json.AgentMessageCodec;
import org.personalcontainers.core.json.ObserveResponse;
import org.personalcontainers.core.json.StepPayload;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.preview.FreshNodes;
import org.personalcontainers.manager.control.reconciler.ObserveResult;
import org.personalcontainers.manager.control.reconciler.ReconcilerThread;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.RevokedKeys;
import org.personalcontainers.transport.identity.TlsIdentity;

/** Tests the leader's TLS connections against a stub agent. */
final class AgentConnectorTest {
  private static final NodeName PI1 = new NodeName("pi1");
  private static final Fence OWN_FENCE = new Fence(1, 7, 3);
  private static final InetSocketAddress ANY =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  private final ClusterCa ca = ClusterCa.create(new ClusterId("home-1"));
  private final ClusterTls agent = member(ca, CertificateRole.AGENT, "pi1");
  private final ClusterTls manager = member(ca, CertificateRole.MANAGER, "pi2");
  private final AtomicInteger connections = new AtomicInteger();
  private final CountDownLatch watched = new CountDownLatch(1);
  private final BlockingQueue<Object> events = new ArrayBlockingQueue<>(100);
  private final ReconcilerThread loop = new ReconcilerThread(events::add);
  private final HttpAgentGateway gateway =
      new HttpAgentGateway(
          () -> FreshNodes.spec(3).nodes(),
          () -> RevokedKeys.NONE,
          FenceSignerTest.signer(),
          this::connect,
          step -> Optional.of(StepPayload.NONE),
          loop,
          loop,
          Thread::startVirtualThread,
          () -> {});
  private volatile ServerResponse observation =
      ServerResponse.json(
          AgentMessageCodec.write(
              new ObserveResponse("a", Optional.of(OWN_FENCE), FreshNodes.observation(PI1))));
  private BoundedHttpServer server;
  private volatile boolean fenced;

  private static ClusterTls member(ClusterCa ca, CertificateRole role, String name) {
    TlsIdentity unenrolled = TlsIdentity.selfSigned(name);
    return ClusterTls.of(
        unenrolled.withCertificate(
            ca.issue(unenrolled.publicKey(), role, name, ClusterCa.NO_EXPIRY), ca.certificate()));
  }

  @BeforeEach
  void open() throws IOException {
    server = BoundedHttpServer.tls(ANY, () -> agent, ServerLimits.forDaemon(), this::handle);
  }

  @AfterEach
  void close() throws IOException {
    loop.execute(gateway::close);
    loop.close();
    server.close();
  }

  private ServerResponse handle(ServerRequest request) throws InterruptedException {
    if (request.query().containsKey("term")) {
      fenced = true;
    }
    if (request.query().containsKey("wait")) {
      watched.countDown();
      new CountDownLatch(1).await();
    }
    return observation;
  }

  private BoundedHttpClient connect(NodeSpec node) {
    return AgentConnector.overTls(this::countConnection, _ -> server.address()).connect(node);
  }

  /** Called once for each new connection. */
  private ClusterTls countConnection() {
    connections.incrementAndGet();
    return manager;
  }

  private Object observe() throws InterruptedException {
    loop.execute(() -> gateway.observe(PI1, OWN_FENCE, loop.now(), events::add));
    return Optional.ofNullable(events.poll(20, TimeUnit.SECONDS))
        .orElseThrow(() -> new AssertionError("no result received"));
  }

  @Test
  void reusesConnectionForObservations() throws InterruptedException {
    for (int i = 0; i < 5; i++) {
      assertInstanceOf(ObserveResult.Success.class, observe());
    }
    assertTrue(watched.await(20, TimeUnit.SECONDS), "the watcher has started");
    assertEquals(2, connections.get(), "one connection for observations and one for the watcher");
  }

  @Test
  void observesReadOnlyWithoutFence() {
    AtomicLong clock = new AtomicLong();
    ReadOnlyObserver observer = new ReadOnlyObserver(this::connect, clock::get);
    var nodes = FreshNodes.spec(2).nodes().values();

    observer.observe(nodes);
    clock.set(Duration.ofSeconds(12).toNanos());
    var observed = observer.observe(nodes);

    assertEquals(FreshNodes.observation(PI1), observed.get(PI1));
    assertEquals(
        Duration.ofSeconds(12),
        assertInstanceOf(Observation.Unreachable.class, observed.get(new NodeName("pi2")))
            .unreachableFor());
    assertFalse(fenced);
  }

  @Test
  void rejectsOversizedResponse() throws InterruptedException {
    observation = ServerResponse.json(new byte[AgentConnector.MAX_RESPONSE_BYTES + 1]);
    String result = observe().toString();
    assertTrue(
        result.contains("larger than " + AgentConnector.MAX_RESPONSE_BYTES + " bytes"), result);
  }
}
