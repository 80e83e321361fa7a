package org.personalcontainers.lab.contract;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.personalcontainers.acme.dns.ChallengeRecord;
import org.personalcontainers.acme.dns.Rfc2136Zone;
import org.personalcontainers.acme.dns.WritableZone;
import org.personalcontainers.core.spec.DnsCredential;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.lab.cluster.KnotServer;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNodes;

/** Runs the zone contract against a real name server, using RFC 2136. */
@Tag("smoke")
@RealNodes(0)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RealZoneContractTest extends ZoneContract {
  private static final String OTHER_KEY = "YW5vdGhlciBrZXksIG9mIHNvbWVib2R5IGVsc2UgPSA=";
  private static final int PORT = 53;

  private KnotServer server;

  @BeforeAll
  void start(RealLab lab) {
    server = KnotServer.start(lab, "192.0.2.1");
  }

  private WritableZone zone(DomainName zone, int port, String key, String secret)
      throws IOException {
    return new Rfc2136Zone(
        zone,
        new InetSocketAddress(server.address(), port),
        "hmac-sha256",
        key,
        new DnsCredential(secret));
  }

  @Override
  WritableZone zone() throws IOException {
    return new RetryingZone(zone(ZONE, PORT, KnotServer.KEY, KnotServer.SECRET));
  }

  @Override
  WritableZone zoneWithWrongSecret() throws IOException {
    return zone(ZONE, PORT, KnotServer.KEY, OTHER_KEY);
  }

  @Override
  WritableZone unknownZone() throws IOException {
    return zone(new DomainName("other.test"), PORT, KnotServer.KEY, KnotServer.SECRET);
  }

  @Override
  Set<String> txtRecords(String name) {
    return server.txtRecords(name);
  }

  @Override
  String expectedErrorText() {
    return server.address();
  }

  /** Retries, because the first request can time out with a different message. */
  private static void awaitError(WritableZone zone, String fragment) {
    Await.until(
        Duration.ofSeconds(30),
        Duration.ofSeconds(1),
        "an error containing \"" + fragment + "\"",
        () -> errorOf(zone).contains(fragment));
  }

  private static String errorOf(WritableZone zone) {
    IOException error =
        assertThrows(IOException.class, () -> zone.add(new ChallengeRecord(ZONE, "never")));
    System.out.println("error: " + error.getMessage());
    return error.toString();
  }

  @Test
  void reportsUnknownAndWrongKeys() throws IOException {
    awaitError(zone(ZONE, PORT, "unknown", KnotServer.SECRET), "does not have the key");
    awaitError(zone(ZONE, PORT, KnotServer.KEY, OTHER_KEY), "BADSIG");
  }

  @Test
  void reportsPortOfUnreachableServer() throws IOException {
    awaitError(zone(ZONE, 54, KnotServer.KEY, KnotServer.SECRET), "on port 54");
  }
}
