package org.personalcontainers.manager.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.personalcontainers.manager.store.Eventually.eventually;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.SynchronousQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.acme.AcmeResponse;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.json.AgentMessageCodec;
import org.personalcontainers.core.json.ObserveResponse;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.cluster.join.ClusterCaRecords;
import org.personalcontainers.manager.control.agents.AgentConnector;
import org.personalcontainers.manager.control.preview.FreshNodes;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ClusterStateDocument;
import org.personalcontainers.manager.control.reconciler.Stopwatch;
import org.personalcontainers.manager.control.state.CachedObservations;
import org.personalcontainers.manager.control.state.ReconcileRecorder;
import org.personalcontainers.manager.monitoring.metrics.ReconcileCounters;
import org.personalcontainers.manager.server.Manager.MemberCommandEndpoint;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.atomix.RaftSettings;
import org.personalcontainers.manager.store.events.EventLog;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.RemotePeer;

/** Runs three managers in one process, with real stores, real TLS and stub agents. */
final class ClusterGrowthTest {
  private static final RaftSettings.Timing FAST_ELECTIONS =
      new RaftSettings.Timing(
          Duration.ofSeconds(1),
          Duration.ofMillis(330),
          Duration.ofSeconds(1),
          Duration.ofSeconds(8));

  private static final int NODES = 3;
  private static final NodeName PI1 = new NodeName("pi1");

  @TempDir private Path directory;

  private final Deque<AutoCloseable> resources = new ArrayDeque<>();
  private final SortedMap<NodeName, ClusterLifecycle> lifecycles = new TreeMap<>();
  private final SortedMap<NodeName, ManagerIdentity> identities = new TreeMap<>();
  private final SortedMap<NodeName, DocumentStore> stores = new ConcurrentSkipListMap<>();
  private final SortedMap<NodeName, EventLog> eventLogs = new ConcurrentSkipListMap<>();
  private int peerPort;

  @AfterEach
  void stop() throws Exception {
    for (AutoCloseable resource : resources) {
      resource.close();
    }
  }

  private static ClusterSpec spec() {
    ClusterSpec spec = FreshNodes.spec(NODES);
    SortedMap<NodeName, NodeSpec> nodes = new TreeMap<>();
    spec.nodes().keySet().forEach(name -> nodes.put(name, NodeSpec.of(name, address(name))));
    return spec.withNodes(nodes);
  }

  /** Each node has its own loopback address. */
  private static IpAddress address(NodeName node) {
    return new IpAddress("127.0.0.1" + node.value().charAt(2));
  }

  /** Holds the peer port, so that another port is returned. */
  private int freePort(InetAddress address) throws IOException {
    try (ServerSocket _ = new ServerSocket(peerPort, 1, address);
        ServerSocket free = new ServerSocket(0, 1, address)) {
      return free.getLocalPort();
    }
  }

  private Path socket(NodeName node) {
    return directory.resolve(node + ".sock");
  }

  private void start(NodeName node) throws IOException {
    InetAddress address = InetAddress.getByName(address(node).value());
    ManagerPorts ports =
        new ManagerPorts(
            address, 1, peerPort, freePort(address), at -> new InetSocketAddress(at.value(), 1));
    ManagerPaths paths = new ManagerPaths(directory.resolve(node.value()), ports);
    ManagerIdentity identity = ManagerIdentity.loadOrCreate(node, paths.identityDirectory());
    ClusterLifecycle lifecycle =
        new ClusterLifecycle(
            new RaftStoreFactory(paths, identity, FAST_ELECTIONS, (event, cause) -> {}, () -> {}),
            identity,
            opened -> {
              stores.put(node, opened.store());
              return new ClusterRuntime(
                  opened,
                  identity,
                  connector(),
                  observers(node),
                  remotes(node),
                  paths.quorumAlertsFile());
            });
    lifecycle.resume();
    RequestHandler membership = new MemberCommandEndpoint(node, lifecycle::execute).route();
    resources.addFirst(
        BoundedHttpServer.unix(
            socket(node),
            PosixFilePermissions.fromString("rw-------"),
            ServerLimits.forDaemon(),
            request -> {
              if (request.path().equals("/v1/membership")) {
                return membership.handle(request);
              }
              if (request.query().containsKey("wait")) {
                new SynchronousQueue<>().take();
              }
              return request.path().equals("/v1/observation")
                  ? ServerResponse.json(
                      AgentMessageCodec.write(
                          new ObserveResponse("a", Optional.empty(), FreshNodes.observation(node))))
                  : ServerResponse.json(
                      AgentMessageCodec.write(new StepResult.Retry("stub agent")));
            }));
    resources.addFirst(lifecycle);
    lifecycles.put(node, lifecycle);
    identities.put(node, identity);
  }

  private AgentConnector connector() {
    return node -> BoundedHttpClient.unix(socket(node.name()));
  }

  private ClusterRuntime.Observers observers(NodeName node) {
    EventLog eventLog = new EventLog(node, InstantSource.system());
    eventLogs.put(node, eventLog);
    ReconcileRecorder recorder = new ReconcileRecorder(eventLog);
    return new ClusterRuntime.Observers(
        recorder, new ReconcileCounters(recorder), Stopwatch.NOOP, eventLog, line -> {});
  }

  private ClusterRuntime.Remotes remotes(NodeName node) {
    return new ClusterRuntime.Remotes(
        new PeerDiscovery(peerPort),
        (request, user) ->
            ServerResponse.text(200, node + " handled " + request.path() + " for " + user.name()),
        request -> new AcmeResponse.Inconclusive("no ACME server in this test"),
        _ -> {
          throw new AssertionError("no DNS zone is configured");
        });
  }

  @Test
  void growsFromOneToThreeManagersOverTls() throws Exception {
    peerPort = freePort(InetAddress.getByName(address(PI1).value()));
    for (NodeName node : spec().nodes().keySet()) {
      start(node);
    }
    ClusterId cluster = new ClusterId("test");
    ClusterState state = ClusterState.initial(spec(), Ledger.empty(cluster));
    ClusterCa ca = ClusterCa.create(cluster);
    StoreResult result =
        lifecycles
            .firstEntry()
            .getValue()
            .bootstrap(
                address(PI1),
                List.of(
                    ClusterStateDocument.write(state, DocumentWrite.ABSENT),
                    new DocumentWrite.Put(
                        new DocumentName("authority"),
                        DocumentWrite.ABSENT,
                        DocumentContent.of(ca.pem()))));
    assertInstanceOf(StoreResult.Committed.class, result);
    eventually(
        "all three have the cluster state and a leader",
        () -> lifecycles.values().stream().allMatch(ClusterGrowthTest::hasStateAndLeader));
    eventually(
        "all three are voters",
        () -> stores.values().stream().anyMatch(ClusterGrowthTest::allAreVoters));
    eventually("all three stores are encrypted on disk", this::isEncryptedOnAll);
    eventually(
        "all three are connected",
        () -> lifecycles.values().stream().allMatch(this::isConnectedToAll));
    eventually(
        "the followers have the leader's events",
        () -> eventLogs.values().stream().allMatch(ClusterGrowthTest::hasLeaderEvent));
    ClusterLifecycle follower = lifecycle(new NodeName("pi3"));
    eventually(
        "the follower has the leader's observations",
        () -> follower.peers().cachedObservations().filter(this::coversAllNodes).isPresent());
    assertEquals("pi1 handled /v1/spec for anna", forward(follower));
    assertNoInvalidPlan();
    lifecycles.firstEntry().getValue().close();
    eventually("another manager becomes the leader", () -> leaders() == 1);
    eventually("the remaining two stay connected", () -> follower.peers().connected().size() == 2);
    assertNoInvalidPlan();
    assertEquals(
        3,
        identities.values().stream()
            .filter(identity -> identity.identity().member().isPresent())
            .count());
  }

  private ClusterLifecycle lifecycle(NodeName node) {
    return Optional.ofNullable(lifecycles.get(node)).orElseThrow();
  }

  private boolean isConnectedToAll(ClusterLifecycle lifecycle) {
    return lifecycle.peers().connected().equals(spec().nodes().keySet());
  }

  private boolean coversAllNodes(CachedObservations cached) {
    return lifecycle(cached.source()).raftRole() instanceof RaftRole.Leader
        && cached.nodes().keySet().equals(spec().nodes().keySet());
  }

  private static boolean hasLeaderEvent(EventLog eventLog) {
    return !eventLog
        .list(
            0,
            event ->
                event.type() == EventType.LEADER_ELECTED
                    && event.subject().equals(EventSubject.node(PI1)))
        .events()
        .isEmpty();
  }

  private void assertNoInvalidPlan() {
    for (EventLog eventLog : eventLogs.values()) {
      assertEquals(
          List.of(), eventLog.list(0, event -> event.type() == EventType.INVALID_PLAN).all());
    }
  }

  private static String forward(ClusterLifecycle follower) throws IOException {
    ServerRequest request =
        new ServerRequest(
            "GET",
            "/v1/spec",
            new TreeMap<>(),
            new byte[0],
            new RemotePeer.LocalUser("anna", "pcctl"));
    return new String(
        follower.peers().forward(PI1, request, new Caller("anna", UserRole.ADMIN, "local")).body(),
        StandardCharsets.UTF_8);
  }

  /** Adding a member again shows whether it is a voter. Only the leader can do that. */
  private static boolean allAreVoters(DocumentStore leader) {
    var members = leader.members();
    return members.size() == NODES
        && members.entrySet().stream()
            .allMatch(m -> leader.add(m.getKey(), m.getValue()) instanceof StoreResult.Committed);
  }

  /**
   * Returns whether every manager can decrypt the CA key and no store file contains it in
   * plaintext.
   */
  private boolean isEncryptedOnAll() {
    return stores.values().stream()
            .allMatch(store -> ClusterCaRecords.clusterCa(store.all()).isPresent())
        && spec().nodes().keySet().stream().allMatch(this::isEncryptedOn);
  }

  private boolean isEncryptedOn(NodeName node) {
    Path state = stateDirectory(node);
    try (Stream<Path> files = Files.walk(state.resolve("raft"))) {
      List<Path> all = files.filter(Files::isRegularFile).toList();
      for (Path file : all) {
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        assertFalse(text.contains("PRIVATE KEY"), file.toString());
      }
      Path exported = state.resolve("raft/export/authority.json");
      return Files.readString(exported, StandardCharsets.ISO_8859_1).startsWith("encrypted ")
          && Files.mismatch(state.resolve("vault.json"), stateDirectory(PI1).resolve("vault.json"))
              == -1;
    } catch (IOException | UncheckedIOException e) {
      return false;
    }
  }

  private Path stateDirectory(NodeName node) {
    return directory.resolve(node.value()).resolve("var/lib/personal-containers/manager");
  }

  private long leaders() {
    return lifecycles.tailMap(new NodeName("pi2")).values().stream()
        .filter(lifecycle -> lifecycle.raftRole() instanceof RaftRole.Leader)
        .count();
  }

  private static boolean hasStateAndLeader(ClusterLifecycle lifecycle) {
    return lifecycle.state().isPresent() && !(lifecycle.raftRole() instanceof RaftRole.NoLeader);
  }
}
