package org.personalcontainers.manager.cluster.peer.jgroups;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.TlsIdentity;

class JGroupsPeerGroupTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  private final ClusterCa ca = ClusterCa.create(new ClusterId("home-1"));
  private final List<TestPeer> members = new ArrayList<>();
  private List<PeerAddress> addresses = List.of();

  /** Picks ports below the ephemeral range, so that no outbound connection takes them. */
  @BeforeEach
  void findPorts() {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    addresses =
        new Random()
            .ints(20_000, 30_000)
            .distinct()
            .mapToObj(port -> new PeerAddress(loopback, port))
            .filter(JGroupsPeerGroupTest::isFree)
            .limit(4)
            .toList();
  }

  private static boolean isFree(PeerAddress address) {
    try (ServerSocket socket = new ServerSocket(address.port(), 1, address.address())) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }

  @AfterEach
  void leave() {
    members.forEach(TestPeer::close);
  }

  @Test
  void deliversViewsRequestsAndBroadcasts() throws Exception {
    TestPeer one = startManager("pi1", "pi1");
    TestPeer two = startManager("pi2", "pi1", "pi2");
    TestPeer three = startManager("pi3", "pi1", "pi2", "pi3");
    awaitView(one, "pi1", "pi2", "pi3");
    awaitView(two, "pi1", "pi2", "pi3");

    assertEquals("request from pi1: ping", request(one, "pi3", "ping"));
    assertEquals("request from pi3: hello", request(three, "pi2", "hello"));

    two.group().broadcast("first".getBytes(UTF_8));
    two.group().broadcast("second".getBytes(UTF_8));
    for (TestPeer other : List.of(one, three)) {
      assertEquals("broadcast from pi2: first", other.broadcasts.poll(30, TimeUnit.SECONDS));
      assertEquals("broadcast from pi2: second", other.broadcasts.poll(30, TimeUnit.SECONDS));
    }
    assertEquals(0, two.broadcasts.size(), "the sender does not receive its own broadcast");
  }

  @Test
  void failsRequestsToMemberThatLeft() throws Exception {
    TestPeer one = startManager("pi1", "pi1");
    startManager("pi2", "pi1", "pi2");
    awaitView(one, "pi1", "pi2");

    IOException disconnected = assertThrows(IOException.class, () -> request(one, "pi2", "leave"));
    assertEquals("the manager on pi2 disconnected before it responded", disconnected.getMessage());

    IOException notInGroup =
        assertThrows(IOException.class, () -> request(one, "pi2", "still there"));
    assertEquals(
        "the manager on pi2 is not in the peer group (members: pi1)", notInGroup.getMessage());
  }

  @Test
  void acceptsOnlyManagersOfSameCluster() throws Exception {
    TestPeer one = startManager("pi1", "pi1");
    ClusterCa other = ClusterCa.create(new ClusterId("home-2"));
    assertIsolated("pi2", tls(ca, CertificateRole.AGENT, "pi2"));
    assertIsolated("pi3", tls(other, CertificateRole.MANAGER, "pi3"));

    startManager("pi4", "pi1", "pi4");
    awaitView(one, "pi1", "pi4");
    assertTrue(
        one.views.stream().allMatch(view -> names("pi1", "pi4").containsAll(view)),
        one.views.toString());
  }

  /** By default, JGroups reads from each client before it accepts the next one. */
  @Test
  void idleClientsDoNotBlockJoin() throws Exception {
    TestPeer one = startManager("pi1", "pi1");
    List<Socket> idleClients = new ArrayList<>();
    try {
      for (int i = 0; i < 100; i++) {
        InetAddress sourceAddress = InetAddress.getByName("127.0.0." + (10 + i % 50));
        idleClients.add(
            new Socket(addresses.get(0).address(), addresses.get(0).port(), sourceAddress, 0));
      }
      long start = System.nanoTime();
      startManager("pi2", "pi1", "pi2");
      awaitView(one, "pi1", "pi2");
      long seconds = Duration.ofNanos(System.nanoTime() - start).toSeconds();
      System.out.println("with 100 idle clients, a manager joins in " + seconds + " s");
    } finally {
      for (Socket client : idleClients) {
        client.close();
      }
    }
  }

  /** Simulates a stalled disk: the kernel accepts connections, but nothing responds. */
  @Test
  void hungMachineDoesNotBlockOtherMembers() throws Exception {
    PeerAddress hungAddress = addresses.get(2);
    try (ServerSocket _ = new ServerSocket(hungAddress.port(), 50, hungAddress.address())) {
      TestPeer one = startManager("pi1", "pi1");
      TestPeer two = startManager("pi2", "pi1", "pi2");
      awaitView(one, "pi1", "pi2");
      assertEquals("request from pi2: ping", request(two, "pi1", "ping"));
    }
  }

  @Test
  void rejectsOversizedMessage() throws Exception {
    TestPeer one = startManager("pi1", "pi1");
    byte[] oversized = new byte[PeerGroup.MAX_MESSAGE_BYTES + 1];
    assertThrows(IOException.class, () -> one.group().broadcast(oversized));
  }

  private TestPeer startManager(String name, String... expected) throws Exception {
    TestPeer member = member(name, tls(ca, CertificateRole.MANAGER, name));
    awaitView(member, expected);
    return member;
  }

  /** A rejected member forms a group of its own. */
  private void assertIsolated(String name, SSLContext tls) throws Exception {
    awaitView(member(name, tls), name);
  }

  private TestPeer member(String name, SSLContext tls) throws IOException {
    PeerAddress own = addresses.get(name.charAt(2) - '1');
    TestPeer member = new TestPeer(name, own, addresses, tls);
    members.add(member);
    return member;
  }

  private static SSLContext tls(ClusterCa ca, CertificateRole role, String name) {
    TlsIdentity unenrolled = TlsIdentity.selfSigned(name);
    TlsIdentity identity =
        unenrolled.withCertificate(
            ca.issue(unenrolled.publicKey(), role, name, ClusterCa.NO_EXPIRY), ca.certificate());
    return ClusterTls.of(identity).context(Set.of(CertificateRole.MANAGER));
  }

  private static void awaitView(TestPeer member, String... expected) throws InterruptedException {
    SortedSet<NodeName> expectedView = names(expected);
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!member.group().members().equals(expectedView)) {
      long remainingNanos = deadline - System.nanoTime();
      assertTrue(
          remainingNanos > 0, "the view is " + member.group().members() + ", not " + expectedView);
      var next = member.views.poll(Math.min(remainingNanos, 200_000_000L), TimeUnit.NANOSECONDS);
      if (next != null && next.equals(expectedView)) {
        assertEquals(expectedView, member.group().members());
      }
    }
  }

  private static SortedSet<NodeName> names(String... names) {
    TreeSet<NodeName> set = new TreeSet<>();
    for (String name : names) {
      set.add(new NodeName(name));
    }
    return set;
  }

  private static String request(TestPeer member, String other, String payload) throws IOException {
    byte[] response = member.group().request(new NodeName(other), payload.getBytes(UTF_8), TIMEOUT);
    return new String(response, UTF_8);
  }
}
