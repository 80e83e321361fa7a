package org.personalcontainers.manager.cluster.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.store.Eventually.eventually;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.ClusterEvent;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.cluster.peer.jgroups.JGroupsPeerGroup;
import org.personalcontainers.manager.cluster.peer.jgroups.PeerAddress;
import org.personalcontainers.manager.cluster.peer.jgroups.PeerGroup;
import org.personalcontainers.manager.cluster.peer.jgroups.PeerListener;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.state.ManagerPeers;
import org.personalcontainers.manager.store.encryption.DataEncryptionKey;
import org.personalcontainers.manager.store.encryption.EncryptionKeyHolder;
import org.personalcontainers.manager.store.encryption.EncryptionKeyId;
import org.personalcontainers.manager.store.events.EventLog;
import org.personalcontainers.manager.store.events.EventRecord;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.RevokedKeys;
import org.personalcontainers.transport.identity.TlsIdentity;

/** Tests peer services over real JGroups channels with TLS on local ports. */
class PeerServiceTest {
  private static final NodeName PI1 = new NodeName("pi1");
  private static final NodeName PI2 = new NodeName("pi2");

  private final ClusterCa ca = ClusterCa.create(new ClusterId("home-1"));
  private final Deque<AutoCloseable> resources = new ArrayDeque<>();
  private final List<PeerAddress> addresses = freeAddresses();
  private final List<String> logs = new CopyOnWriteArrayList<>();

  /** One manager in the test. */
  private final class TestManager {
    private final NodeName node;
    private final EventLog eventLog;
    private final FakeKeyHolder keyHolder = new FakeKeyHolder();
    private volatile ClusterTls tls;
    private volatile RevokedKeys revokedKeys = RevokedKeys.NONE;
    private PeerService.GroupConnector connector = PeerServiceTest::join;
    private Optional<ReconcilePass> lastPass = Optional.empty();
    private Optional<PeerService> service = Optional.empty();

    TestManager(NodeName node) {
      this.node = node;
      this.eventLog = new EventLog(node, InstantSource.system());
      this.tls = managerTls(node);
    }

    void start() {
      PeerService started =
          PeerService.start(
              node,
              new PeerService.Dependencies(
                  eventLog,
                  keyHolder,
                  () -> lastPass,
                  (request, user) ->
                      ServerResponse.text(200, node + " handled a request for " + user.name())
                          .withCookie(Optional.of("a=b")),
                  connector,
                  logs::add),
              () -> Optional.of(config()));
      service = Optional.of(started);
      resources.addFirst(started);
    }

    private PeerConfig config() {
      List<PeerAddress> others = new ArrayList<>(addresses);
      PeerAddress own = others.remove(node.equals(PI1) ? 0 : 1);
      return new PeerConfig(own, others, tls, revokedKeys);
    }

    PeerService service() {
      return service.orElseThrow();
    }

    boolean hasEvent(String text) {
      return eventLog.list().all().stream().map(ClusterEvent::message).anyMatch(text::equals);
    }

    boolean hasEventContaining(String text) {
      return eventLog.list().all().stream().anyMatch(event -> event.message().contains(text));
    }
  }

  private static PeerGroup join(NodeName self, PeerConfig config, PeerListener listener)
      throws IOException {
    return JGroupsPeerGroup.join(
        self,
        config.own(),
        config.others(),
        config.tls().context(Set.of(CertificateRole.MANAGER)),
        listener);
  }

  /** The encryption keys of one manager. */
  private static final class FakeKeyHolder implements EncryptionKeyHolder {
    private final List<DataEncryptionKey> keys = new CopyOnWriteArrayList<>();
    private volatile Optional<EncryptionKeyId> requiredKey = Optional.empty();

    @Override
    public List<DataEncryptionKey> keys() {
      return List.copyOf(keys);
    }

    @Override
    public Optional<EncryptionKeyId> missing() {
      return requiredKey.filter(id -> keys.stream().noneMatch(key -> key.id().equals(id)));
    }

    @Override
    public void persist() {}

    @Override
    public void addKeys(List<DataEncryptionKey> more) {
      keys.addAll(more);
    }
  }

  private static List<PeerAddress> freeAddresses() {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    return new Random()
        .ints(20_000, 30_000)
        .distinct()
        .mapToObj(port -> new PeerAddress(loopback, port))
        .filter(PeerServiceTest::isFree)
        .limit(2)
        .toList();
  }

  private static boolean isFree(PeerAddress address) {
    try (ServerSocket socket = new ServerSocket(address.port(), 1, address.address())) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }

  private ClusterTls managerTls(NodeName node) {
    return ClusterTls.of(managerIdentity(node));
  }

  private TlsIdentity managerIdentity(NodeName node) {
    TlsIdentity unenrolled = TlsIdentity.selfSigned(node.value());
    return unenrolled.withCertificate(
        ca.issue(
            unenrolled.publicKey(), CertificateRole.MANAGER, node.value(), ClusterCa.NO_EXPIRY),
        ca.certificate());
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable resource : resources) {
      resource.close();
    }
  }

  private static void awaitConnected(TestManager one, TestManager two) {
    eventually(
        "both are connected",
        () ->
            one.service().connected().equals(Set.of(PI1, PI2))
                && two.service().connected().equals(Set.of(PI1, PI2)));
  }

  private static ServerRequest get() {
    return new ServerRequest(
        "GET", "/v1/spec", new TreeMap<>(), new byte[0], new RemotePeer.LocalUser("anna", "pcctl"));
  }

  @Test
  void sendsEventsAndRequestsToPeer() throws Exception {
    TestManager one = new TestManager(PI1);
    one.start();
    TestManager two = new TestManager(PI2);
    two.start();
    awaitConnected(one, two);
    two.eventLog.recordLocal(EventType.DISK_ROLLBACK, "new event");
    ClusterEvent event = two.eventLog.list().all().getLast();
    two.service().sendEvents(PI1, List.of(new EventRecord(1, event)));
    assertTrue(one.hasEvent(event.message()));
    eventually("the view change is recorded", () -> one.hasEvent("connected managers: pi1, pi2"));

    ServerResponse response =
        two.service().forward(PI1, get(), new Caller("anna", UserRole.ADMIN, "local"));
    assertEquals(
        "pi1 handled a request for anna", new String(response.body(), StandardCharsets.UTF_8));
    assertEquals(Optional.of("a=b"), response.cookie());
    assertThrows(
        ManagerPeers.NotForwardedException.class,
        () ->
            two.service()
                .forward(new NodeName("pi7"), get(), new Caller("anna", UserRole.ADMIN, "local")));
  }

  @Test
  void retriesLostStateRequest() {
    TestManager one = new TestManager(PI1);
    one.lastPass = ApiFixture.of("nothing-to-do").cluster().lastPass();
    one.start();
    eventually("it is alone", () -> one.service().connected().equals(Set.of(PI1)));
    TestManager two = new TestManager(PI2);
    two.connector =
        (self, config, listener) ->
            new LossyPeerGroup(join(self, config, listener), new AtomicBoolean());
    two.start();
    eventually("it has the observations", () -> two.service().cachedObservations().isPresent());
    eventually("the loss is logged", () -> logs.toString().contains("the request was lost"));
  }

  @Test
  void retriesWhenPortIsInUse() throws Exception {
    TestManager one = new TestManager(PI1);
    try (ServerSocket occupier =
        new ServerSocket(addresses.get(0).port(), 1, addresses.get(0).address())) {
      assertTrue(occupier.isBound());
      one.start();
      eventually(
          "it reports the failure",
          () -> one.hasEventContaining("manager cannot connect to the other managers"));
      assertThrows(
          ManagerPeers.NotForwardedException.class,
          () -> one.service().forward(PI2, get(), new Caller("anna", UserRole.ADMIN, "local")));
    }
    TestManager two = new TestManager(PI2);
    two.start();
    awaitConnected(one, two);
  }

  @Test
  void rejoinsAfterIdentityChange() throws Exception {
    TestManager one = new TestManager(PI1);
    one.tls = ClusterTls.of(TlsIdentity.selfSigned("pi1"));
    TestManager two = new TestManager(PI2);
    two.start();
    one.start();
    eventually("it is isolated", () -> one.service().connected().equals(Set.of(PI1)));
    one.tls = managerTls(PI1);
    one.service().wake();
    awaitConnected(one, two);
  }

  /** Its existing connections would otherwise stay open. */
  @Test
  void disconnectsRevokedPeer() {
    TlsIdentity removed = managerIdentity(PI2);
    TestManager one = new TestManager(PI1);
    TestManager two = new TestManager(PI2);
    one.tls = ClusterTls.of(managerIdentity(PI1), () -> one.revokedKeys);
    two.tls = ClusterTls.of(removed);
    one.start();
    two.start();
    awaitConnected(one, two);
    long views = one.service().viewChanges();
    one.revokedKeys = new RevokedKeys(List.of(removed.fingerprint().value().substring(0, 16)));
    one.service().wake();
    eventually("it is alone", () -> one.service().connected().equals(Set.of(PI1)));
    eventually("the view has changed", () -> one.service().viewChanges() > views);
  }

  @Test
  void recoversMissingEncryptionKeyFromPeer() {
    DataEncryptionKey key = new DataEncryptionKey("AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=");
    TestManager one = new TestManager(PI1);
    TestManager two = new TestManager(PI2);
    two.keyHolder.requiredKey = Optional.of(key.id());
    two.start();
    eventually(
        "it reports the missing key",
        () -> two.hasEventContaining("is missing encryption key " + key.id()));
    one.keyHolder.keys.add(key);
    one.start();
    eventually("it has the key", () -> two.keyHolder.keys().equals(List.of(key)));
    eventually(
        "it reports the recovery",
        () -> two.hasEventContaining("recovered the encryption key from pi1"));
    assertTrue(logs.stream().noneMatch(line -> line.contains(key.value())), logs.toString());
    assertTrue(!two.hasEventContaining(key.value()));
  }
}
