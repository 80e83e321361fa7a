package org.personalcontainers.transport.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.TlsIdentity;

class HttpConnectorTest {
  private final ClusterTls tls = ClusterTls.of(TlsIdentity.selfSigned("pi1"));

  @ParameterizedTest
  @CsvSource({"192.0.2.7, 192.0.2.7:443", "fe80::1%1, [fe80:0:0:0:0:0:0:1]:443"})
  void hostHeaderHasBracketsAndNoZoneForIpv6(String literal, String header) {
    InetSocketAddress address = new InetSocketAddress(InetAddress.ofLiteral(literal), 443);
    assertEquals(header, HttpConnector.tls(address, () -> tls, new ExpectedPeer.AnyKey()).host());
  }

  @Test
  void reachesServerOverIpv6() throws IOException {
    InetAddress loopback = InetAddress.ofLiteral("::1");
    assumeTrue(NetworkInterface.getByInetAddress(loopback) != null, "IPv6 is disabled");
    try (BoundedHttpServer server =
            BoundedHttpServer.tls(
                new InetSocketAddress(loopback, 0),
                () -> tls,
                ServerLimits.forDaemon(),
                _ -> ServerResponse.noContent());
        BoundedHttpClient client =
            BoundedHttpClient.tls(server.address(), () -> tls, new ExpectedPeer.AnyKey())) {
      assertEquals(204, client.get("/", Duration.ofSeconds(60)).status());
    }
  }
}
