package org.personalcontainers.manager.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.preview.FreshNodes;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ClusterStateDocument;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.InMemoryRaftGroup;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.transport.agent.AgentInfo;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.http.UnexpectedPeerException;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.TlsIdentity;

/** Tests a single manager with its local agent and the agent at the node's configured address. */
final class CloneDetectorTest {
  /** The first TLS handshake of a JVM is slow on a busy machine. */
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  /** No machine has this address. */
  private static final NodeSpec PI1 = NodeSpec.of(new NodeName("pi1"), new IpAddress("192.0.2.1"));

  private final Set<String> requestedPaths = new ConcurrentSkipListSet<>();
  private final List<String> log = new CopyOnWriteArrayList<>();
  private final ManagerPaths paths;
  private final BoundedHttpServer remoteAgent;
  private final CloneDetector detector;
  private final DocumentStore store;

  CloneDetectorTest(@TempDir Path directory) throws IOException {
    ClusterId cluster = new ClusterId("home-1");
    ClusterCa ca = ClusterCa.create(cluster);
    TlsIdentity key = TlsIdentity.selfSigned("pi1");
    TlsIdentity agent =
        key.withCertificate(
            ca.issue(key.publicKey(), CertificateRole.AGENT, "pi1", ClusterCa.NO_EXPIRY),
            ca.certificate());
    InetAddress address = InetAddress.getLoopbackAddress();
    remoteAgent =
        BoundedHttpServer.tls(
            new InetSocketAddress(address, 0),
            () -> ClusterTls.of(agent),
            ServerLimits.forDaemon(),
            request -> {
              requestedPaths.add(request.path());
              return agentInfo("remote");
            });
    InetSocketAddress agentAddress = remoteAgent.address();
    paths = new ManagerPaths(directory, new ManagerPorts(address, 1, 1, 1, at -> agentAddress));
    Files.createDirectories(paths.socketDirectory());
    ManagerIdentity identity = ManagerIdentity.loadOrCreate(PI1.name(), paths.identityDirectory());
    identity.certify(ca);
    detector = new CloneDetector(identity, paths, log::add, TIMEOUT);
    store =
        new InMemoryRaftGroup().bootstrap(identity.member(), new MemberAddress("192.0.2.1", 7673));
    ClusterState state =
        ClusterState.initial(
            FreshNodes.spec(1).withNodes(new TreeMap<>(Map.of(PI1.name(), PI1))),
            Ledger.empty(cluster));
    store.commit(1, List.of(ClusterStateDocument.write(state, DocumentWrite.ABSENT)));
  }

  @AfterEach
  void stop() throws IOException {
    remoteAgent.close();
  }

  private static ServerResponse agentInfo(String instanceId) {
    return ServerResponse.json(
        JsonCodec.of(AgentInfo.class)
            .write(new AgentInfo(PI1.name(), "1", instanceId, Optional.empty(), Optional.empty())));
  }

  private BoundedHttpServer startLocalAgent(String instanceId) throws IOException {
    return BoundedHttpServer.unix(
        paths.agentSocket(),
        PosixFilePermissions.fromString("rw-------"),
        ServerLimits.forDaemon(),
        request -> agentInfo(instanceId));
  }

  private void observe() throws IOException {
    try (BoundedHttpClient agent = detector.connector(store).connect(PI1)) {
      agent.get("/v1/observation", Duration.ofSeconds(20));
    }
  }

  @Test
  void cloneSendsNoFenceAndRejectsRequests() throws Exception {
    assertThrows(UnexpectedPeerException.class, this::observe, "the local agent is still starting");
    assertEquals(List.of(), log);
    try (BoundedHttpServer _ = startLocalAgent("local")) {
      assertThrows(UnexpectedPeerException.class, this::observe);
    }
    assertThrows(UnexpectedPeerException.class, this::observe, "the detection is permanent");
    assertEquals(Set.of("/v1/node"), requestedPaths);
    assertEquals(1, log.size(), log.toString());
    ServerRequest apiRequest =
        new ServerRequest(
            "GET",
            "/v1/status",
            new TreeMap<>(),
            new byte[0],
            new RemotePeer.LocalUser("ann", "pcctl"));
    assertEquals(
        409, detector.guard(request -> ServerResponse.noContent()).handle(apiRequest).status());
  }

  @Test
  void continuesWhenAddressReachesOwnAgent() throws Exception {
    try (BoundedHttpServer _ = startLocalAgent("remote")) {
      observe();
    }
    assertEquals(Set.of("/v1/node", "/v1/observation"), requestedPaths);
    assertEquals(List.of(), log);
  }
}
