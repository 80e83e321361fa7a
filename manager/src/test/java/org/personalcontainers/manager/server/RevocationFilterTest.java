package org.personalcontainers.manager.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetAddress;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.manager.server.Manager.RevocationFilter;
import org.personalcontainers.transport.http.RateLimitFilter;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.RevokedKeys;
import org.personalcontainers.transport.identity.TlsChannelBinding;
import org.personalcontainers.transport.identity.TlsIdentity;

class RevocationFilterTest {
  private static final RemotePeer ANNA =
      new RemotePeer.Certified(CertificateRole.USER, "anna", new KeyFingerprint("ab".repeat(32)));

  private int handled;
  private final RequestHandler handler =
      RevocationFilter.withRateLimit(
          new RateLimitFilter(() -> 0, _ -> {}),
          request -> request.peer().equals(ANNA),
          () -> RevokedKeys.NONE,
          _ -> {
            handled++;
            return ServerResponse.text(403, "invalid enrollment code");
          });

  private int statusFor(RemotePeer peer) throws InterruptedException {
    Optional<InetAddress> origin = Optional.of(InetAddress.ofLiteral("192.168.1.99"));
    return handler
        .handle(
            new ServerRequest(
                "POST", "/v1/enrollments", new TreeMap<>(), new byte[0], peer, origin))
        .status();
  }

  @Test
  void rateLimitsUnauthenticatedClients() throws InterruptedException {
    TlsIdentity identity = TlsIdentity.selfSigned("anna");
    RemotePeer unauthenticated =
        new RemotePeer.Unauthenticated(
            identity.publicKey(), identity.fingerprint(), new TlsChannelBinding(new byte[32]));
    for (int i = 0; i < RateLimitFilter.PER_ADDRESS.burst(); i++) {
      assertEquals(403, statusFor(unauthenticated));
    }
    assertEquals(429, statusFor(unauthenticated));
    assertEquals(RateLimitFilter.PER_ADDRESS.burst(), handled);
    assertEquals(403, statusFor(ANNA), "enrolled users are not rate limited");
  }
}
