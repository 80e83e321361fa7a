package org.personalcontainers.agent.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.ExpectedPeer;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.CertificatePemCodec;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.RevokedKeys;
import org.personalcontainers.transport.identity.TlsIdentity;
import org.personalcontainers.transport.join.AdmissionDelivery;
import org.personalcontainers.transport.join.JoinAdmission;

class JoinCoordinatorTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final ClusterId HOME = new ClusterId("home-1");

  @TempDir private Path directory;
  private final ClusterCa ca = ClusterCa.create(HOME);
  private final AtomicReference<RevokedKeys> revokedKeys = new AtomicReference<>(RevokedKeys.NONE);
  private final List<String> messages = new ArrayList<>();

  @Test
  void memberRejectsPeerWithRevokedKey() throws IOException {
    TlsIdentity removed = TlsIdentity.selfSigned("pi1");
    ClusterTls tls =
        ClusterTls.of(
            removed.withCertificate(
                ca.issue(removed.publicKey(), CertificateRole.AGENT, "pi1", ClusterCa.NO_EXPIRY),
                ca.certificate()));
    InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (JoinCoordinator member = member("pi4");
        BoundedHttpServer server =
            BoundedHttpServer.tls(
                anyPort, () -> tls, ServerLimits.forDaemon(), _ -> ServerResponse.noContent())) {
      assertInstanceOf(RemotePeer.Certified.class, handshake(server, member));
      revokedKeys.set(new RevokedKeys(List.of(removed.fingerprint().value().substring(0, 16))));
      assertThrows(IOException.class, () -> handshake(server, member));
    }
  }

  @Test
  void memberWithNewKeyLeavesCluster() throws IOException {
    try (JoinCoordinator member = member("pi4")) {
      assertInstanceOf(MembershipState.Member.class, member.membershipState());
    }
    Files.delete(TlsIdentity.file(directory));
    try (JoinCoordinator fresh = open("pi4")) {
      assertEquals(new MembershipState.Free(), fresh.membershipState());
      assertTrue(messages.getFirst().contains("pcctl node ls"), messages.toString());
      assertTrue(messages.getLast().contains("join.yml"), messages.toString());
    }
    try (JoinCoordinator again = open("pi4")) {
      assertEquals(new MembershipState.Free(), again.membershipState());
      assertEquals(1, Collections.frequency(messages, messages.getFirst()), "logged only once");
    }
  }

  private static RemotePeer handshake(BoundedHttpServer server, JoinCoordinator node)
      throws IOException {
    try (BoundedHttpClient client =
        BoundedHttpClient.tls(
            server.address(), node::tls, new ExpectedPeer.AnyOf(CertificateRole.AGENT))) {
      return client.peer(TIMEOUT);
    }
  }

  /** Opens an admitted node, as after a boot. */
  private JoinCoordinator member(String name) throws IOException {
    TlsIdentity identity = TlsIdentity.selfSigned(name);
    identity.store(directory);
    JoinAdmission admission =
        new JoinAdmission(
            FakeJoinNetwork.HOME,
            HOME,
            new NodeName(name),
            CertificatePemCodec.encode(
                ca.issue(identity.publicKey(), CertificateRole.AGENT, name, ClusterCa.NO_EXPIRY)),
            CertificatePemCodec.encode(ca.certificate()),
            Optional.empty());
    Path membershipFile = directory.resolve("membership.json");
    assertEquals(
        new AdmissionDelivery.Joined(),
        MembershipStore.load(membershipFile, System::nanoTime, admitted -> {}).admit(admission));
    return open(name);
  }

  private JoinCoordinator open(String name) throws IOException {
    return JoinCoordinator.open(
        new JoinCoordinator.Config(
            new NodeName(name),
            "machine",
            Optional.empty(),
            directory,
            directory.resolve("manager.sock"),
            Optional::empty,
            revokedKeys::get,
            messages::add),
        Optional.empty());
  }
}
