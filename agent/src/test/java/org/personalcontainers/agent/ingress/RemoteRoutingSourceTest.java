package org.personalcontainers.agent.ingress;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.jobs.MonotonicClock;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.ExpectedPeer;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.RevokedKeys;
import org.personalcontainers.transport.identity.TlsIdentity;

/** Tests how a worker fetches snapshots from the agents on swarm managers over TLS. */
class RemoteRoutingSourceTest {
  private static final String WORKER = "pi4";

  /** The clock is frozen, but requests take real time. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @TempDir private Path directory;
  private final MonotonicClock clock = () -> Duration.ZERO;
  private final ClusterCa ca = ClusterCa.create(new ClusterId("home-1"));
  private final ClusterTls worker = tls(WORKER);
  private final Map<IpAddress, BoundedHttpServer> agents = new LinkedHashMap<>();
  private final List<IpAddress> contactedAgents = new ArrayList<>();
  private RevokedKeys revokedKeys = RevokedKeys.NONE;
  private FakeSwarmApi docker;
  private RoutingSource local;

  @BeforeEach
  void open() throws IOException {
    docker = new FakeSwarmApi(directory.resolve("docker.sock"));
    local = docker.source(clock);
  }

  @AfterEach
  void close() throws IOException {
    for (BoundedHttpServer agent : agents.values()) {
      agent.close();
    }
    docker.close();
  }

  private ClusterTls tls(String name) {
    TlsIdentity selfSigned = TlsIdentity.selfSigned(name);
    return ClusterTls.of(
        selfSigned.withCertificate(
            ca.issue(selfSigned.publicKey(), CertificateRole.AGENT, name, ClusterCa.NO_EXPIRY),
            ca.certificate()));
  }

  /** All agents listen on the loopback interface. The address only identifies them. */
  private void agent(String address, RequestHandler handler) throws IOException {
    ClusterTls tls = tls("manager");
    InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    agents.put(
        new IpAddress(address),
        BoundedHttpServer.tls(anyPort, () -> tls, ServerLimits.forDaemon(), handler));
  }

  private BoundedHttpServer agent(IpAddress address) {
    return Objects.requireNonNull(agents.get(address));
  }

  private AgentRoute routesEndpoint(String... nodes) {
    return new RoutingSnapshotEndpoint(local, () -> Fact.known(Set.of(nodes)), clock).route();
  }

  private RemoteRoutingSource remoteSource() {
    return new RemoteRoutingSource(
        () -> Fact.known(agents.keySet()),
        this::connect,
        () -> revokedKeys,
        clock,
        TIMEOUT,
        TIMEOUT);
  }

  /** Connects in advance, because the first TLS handshake in a JVM is slow. */
  private BoundedHttpClient connect(IpAddress address) {
    contactedAgents.add(address);
    BoundedHttpClient client =
        BoundedHttpClient.tls(
            agent(address).address(), () -> worker, new ExpectedPeer.AnyOf(CertificateRole.AGENT));
    assertDoesNotThrow(() -> client.peer(TIMEOUT));
    return client;
  }

  private static ServerResponse withoutLeader() {
    return ServerResponse.text(503, "no leader");
  }

  @Test
  void workerGetsSameSnapshotAsManager() throws IOException {
    agent("10.0.0.1", routesEndpoint(WORKER));
    Fact<RoutingSnapshot> snapshot = remoteSource().fetch();
    assertEquals(local.fetch(), snapshot);
    assertFalse(snapshot.ifKnown().orElseThrow().services().isEmpty());
  }

  @Test
  void prefersLocalDaemon() throws IOException {
    agent("10.0.0.1", routesEndpoint(WORKER));
    assertTrue(local.or(remoteSource()).fetch().ifKnown().isPresent());
    assertEquals(List.of(), contactedAgents);
    docker.respondWith("/services", 503, FakeSwarmApi.NOT_A_MANAGER);
    local.or(remoteSource()).fetch();
    assertEquals(List.of(new IpAddress("10.0.0.1")), contactedAgents);
  }

  @Test
  void skipsFailingAgentAndReusesWorkingOne() throws IOException {
    agent("10.0.0.1", request -> withoutLeader());
    agent("10.0.0.2", routesEndpoint(WORKER));
    RemoteRoutingSource remote = remoteSource();
    assertTrue(remote.fetch().ifKnown().isPresent());
    assertTrue(remote.fetch().ifKnown().isPresent());
    assertEquals(List.of(new IpAddress("10.0.0.1"), new IpAddress("10.0.0.2")), contactedAgents);
  }

  @Test
  void failsOverToAnotherAgent() throws IOException {
    agent("10.0.0.1", routesEndpoint(WORKER));
    RemoteRoutingSource remote = remoteSource();
    remote.fetch();
    Objects.requireNonNull(agents.remove(new IpAddress("10.0.0.1"))).close();
    agent("10.0.0.2", routesEndpoint(WORKER));
    assertTrue(remote.fetch().ifKnown().isPresent());
  }

  /** The agent has a valid cluster certificate and an open connection. */
  @Test
  void stopsQueryingAgentWithRevokedKey() throws IOException {
    agent("10.0.0.1", routesEndpoint(WORKER));
    RemoteRoutingSource remote = remoteSource();
    assertTrue(remote.fetch().ifKnown().isPresent());
    try (BoundedHttpClient client = connect(new IpAddress("10.0.0.1"))) {
      RemotePeer.Certified removed =
          assertInstanceOf(RemotePeer.Certified.class, client.peer(TIMEOUT));
      revokedKeys = new RevokedKeys(List.of(removed.fingerprint().value().substring(0, 16)));
    }
    assertInstanceOf(Fact.Unknown.class, remote.fetch());
  }

  /** An empty list would remove all routes. */
  @Test
  void returnsUnknownWhenAllAgentsFail() throws IOException {
    agent("10.0.0.1", request -> withoutLeader());
    agent("10.0.0.2", request -> ServerResponse.json("{}".getBytes(StandardCharsets.UTF_8)));
    assertInstanceOf(Fact.Unknown.class, remoteSource().fetch());
  }

  @Test
  void sendsNoRequestAfterDeadline() throws IOException {
    agent("10.0.0.1", routesEndpoint(WORKER));
    AtomicLong seconds = new AtomicLong();
    RemoteRoutingSource expired =
        new RemoteRoutingSource(
            () -> {
              seconds.set(9);
              return Fact.known(agents.keySet());
            },
            this::connect,
            () -> revokedKeys,
            () -> Duration.ofSeconds(seconds.get()));
    assertInstanceOf(Fact.Unknown.class, expired.fetch());
    assertEquals(List.of(), contactedAgents);
  }

  @Test
  void rejectsClientThatIsNotASwarmNode() throws IOException {
    agent("10.0.0.1", routesEndpoint("pi1", "pi2"));
    assertInstanceOf(Fact.Unknown.class, remoteSource().fetch());
  }

  @Test
  void filtersReceivedSnapshot() throws IOException {
    String json =
        "{\"more\":[{\"a\":1}],\"services\":"
            + FakeSwarmApi.resource("docker/services.json")
            + ",\"networks\":"
            + FakeSwarmApi.resource("docker/networks.json")
            + ",\"tasks\":"
            + FakeSwarmApi.resource("docker/tasks.json")
            + "}";
    RoutingSnapshot read = RoutingSnapshotCodec.read(json.getBytes(StandardCharsets.UTF_8));
    assertEquals(local.fetch(), Fact.known(read));
    assertFalse(read.toString().contains("planted"));
  }

  @Test
  void rejectsIncompleteOrOversizedSnapshot() {
    byte[] json = "{\"services\":[],\"networks\":[]}".getBytes(StandardCharsets.UTF_8);
    IOException error = assertThrows(IOException.class, () -> RoutingSnapshotCodec.read(json));
    assertEquals("the routing snapshot has no \"tasks\" field", error.getMessage());
    assertThrows(
        IOException.class,
        () -> RoutingSnapshotCodec.read(new byte[RoutingSnapshotCodec.MAX_BYTES + 1]));
  }

  @Test
  void normalizesNodeNamesLikeCertificates() {
    docker.respondWith(
        "/nodes",
        200,
        "[{\"Description\":{\"Hostname\":\"pi1\"}},{\"Description\":{\"Hostname\":\"Pi4.local\"}}]");
    SwarmMemberReader members =
        new SwarmMemberReader(directory.resolve("docker.sock"), clock, FakeSwarmApi.TIMEOUT);
    assertEquals(Fact.known(Set.of("pi1", "pi4")), members.names());
  }

  @Test
  void stripsPortsFromManagerAddresses() throws IOException {
    String managers =
        "[{\"Addr\":\"192.168.1.11:2377\"},{\"Addr\":\"[fd00::2]:2377\"},{\"Addr\":\"fd00::3\"},"
            + "{\"Addr\":\"pi3.local:2377\"},{\"Addr\":7},{}]";
    assertEquals(
        Set.of(new IpAddress("192.168.1.11"), new IpAddress("fd00::2"), new IpAddress("fd00::3")),
        SwarmMemberReader.addresses(new ObjectMapper().readTree(managers)));
  }
}
