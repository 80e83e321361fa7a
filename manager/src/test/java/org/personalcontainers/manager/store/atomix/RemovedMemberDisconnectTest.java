package org.personalcontainers.manager.store.atomix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.transport.acceptor.MutualTlsAcceptor;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.TlsIdentity;

/** A removed member's key may be revoked, so its connections must be closed. */
class RemovedMemberDisconnectTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final TlsRaftTransport.Limits LONG_TIMEOUTS =
      new TlsRaftTransport.Limits(
          4, new MutualTlsAcceptor.Limits(4, 4, TIMEOUT), TIMEOUT.multipliedBy(2));

  private final ClusterCa ca = ClusterCa.create(new ClusterId("0123456789abcdef"));

  private TlsIdentity manager(String name) {
    TlsIdentity unenrolled = TlsIdentity.selfSigned(name);
    return unenrolled.withCertificate(
        ca.issue(unenrolled.publicKey(), CertificateRole.MANAGER, name, ClusterCa.NO_EXPIRY),
        ca.certificate());
  }

  private static TlsRaftTransport transport(TlsIdentity identity) throws IOException {
    ClusterTls tls = ClusterTls.of(identity);
    return TlsRaftTransport.open(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), () -> tls, LONG_TIMEOUTS);
  }

  @Test
  void closesConnectionToRemovedMember() throws IOException {
    TlsIdentity leaving = manager("pi1");
    MemberId member = new MemberId(new NodeName("pi1"), leaving.fingerprint().shortened());
    try (TlsRaftTransport remote = transport(leaving);
        TlsRaftTransport local = transport(manager("pi2"))) {
      CompletableFuture<String> received = new CompletableFuture<>();
      remote.serve((subject, request) -> {
        received.complete(subject);
        return new CompletableFuture<>();
      });
      InetSocketAddress at = remote.address();
      local.updateAddresses(Map.of(member, new MemberAddress(at.getHostString(), at.getPort())));
      CompletableFuture<byte[]> response = local.request(member, "g/append", new byte[0], TIMEOUT);
      assertEquals("g/append", received.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join());
      local.updateAddresses(Map.of());
      CompletionException failure = assertThrows(CompletionException.class, response::join);
      assertInstanceOf(IOException.class, failure.getCause());
    }
  }
}
