package org.personalcontainers.lab.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.personalcontainers.acme.dns.AddressUpdater;
import org.personalcontainers.acme.dns.ChallengeRecord;
import org.personalcontainers.acme.dns.WritableZone;
import org.personalcontainers.core.status.DnsRecordState;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.lab.cluster.KnotServer;
import org.personalcontainers.lab.real.Await;

/** The behavior that all DNS providers share. Each test uses its own names. */
abstract class ZoneContract {
  static final DomainName ZONE = new DomainName(KnotServer.ZONE);

  abstract WritableZone zone() throws IOException;

  /** Returns the same zone with wrong credentials. */
  abstract WritableZone zoneWithWrongSecret() throws IOException;

  /** Returns a zone that the provider does not host. */
  abstract WritableZone unknownZone() throws IOException;

  /** Returns the TXT records of a name, read independently of the provider client. */
  abstract Set<String> txtRecords(String name) throws IOException;

  /** Returns text that an authentication error must contain. */
  abstract String expectedErrorText();

  private static ChallengeRecord challenge(String label, String text) {
    return new ChallengeRecord(new DomainName(label + "." + ZONE), text);
  }

  private Set<String> challengeRecords(String label) throws IOException {
    return txtRecords("_acme-challenge." + label + "." + ZONE);
  }

  private void awaitVisible(ChallengeRecord challenge) {
    Await.until(
        Duration.ofSeconds(20),
        challenge + " to be visible",
        () -> {
          try {
            return zone().isPropagated(challenge);
          } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
          }
        });
  }

  @Test
  void recordIsVisibleUntilRemoved() throws Exception {
    ChallengeRecord challenge = challenge("one", "LoqXcYV8-q5ONbJQxbmR7SCTNo3tiAXDfowyjxAjEuX");
    assertFalse(zone().isPropagated(challenge));
    zone().add(challenge);
    awaitVisible(challenge);
    assertEquals(Set.of(challenge.text()), challengeRecords("one"));
    zone().remove(challenge);
    assertEquals(Set.of(), challengeRecords("one"));
    assertFalse(zone().isPropagated(challenge));
  }

  @Test
  void addsAndRemovesIdempotently() throws Exception {
    ChallengeRecord challenge = challenge("again", "text");
    zone().remove(challenge);
    zone().add(challenge);
    zone().add(challenge);
    zone().remove(challenge);
    assertEquals(Set.of(), challengeRecords("again"));
    zone().remove(challenge);
  }

  @Test
  void keepsOtherRecordsOfSameName() throws Exception {
    ChallengeRecord first = challenge("both", "first");
    ChallengeRecord second = challenge("both", "second");
    zone().add(first);
    zone().add(second);
    assertEquals(Set.of("first", "second"), challengeRecords("both"));
    awaitVisible(first);
    awaitVisible(second);
    zone().remove(first);
    assertEquals(Set.of("second"), challengeRecords("both"));
    assertFalse(zone().isPropagated(first));
    assertTrue(zone().isPropagated(second));
  }

  @Test
  void supportsZoneApex() throws Exception {
    ChallengeRecord challenge = new ChallengeRecord(ZONE, "top");
    zone().add(challenge);
    assertEquals(Set.of("top"), txtRecords("_acme-challenge." + ZONE));
    zone().remove(challenge);
  }

  @Test
  void rejectsWrongSecret() throws Exception {
    WritableZone unauthorized = zoneWithWrongSecret();
    ChallengeRecord challenge = challenge("unauthorized", "x");
    IOException error = assertThrows(IOException.class, () -> unauthorized.add(challenge));
    System.out.println("error: " + error.getMessage());
    assertTrue(error.toString().contains(expectedErrorText()), error.toString());
    assertThrows(IOException.class, () -> unauthorized.remove(challenge));
    assertEquals(Set.of(), challengeRecords("unauthorized"));
  }

  @Test
  void rejectsUnknownZone() throws Exception {
    WritableZone other = unknownZone();
    ChallengeRecord challenge = new ChallengeRecord(new DomainName("other.test"), "x");
    IOException error = assertThrows(IOException.class, () -> other.add(challenge));
    System.out.println("error: " + error.getMessage());
  }

  @Test
  void changesOnlyAddressesThatTheClusterCreatedOrAdopted() throws Exception {
    assertEquals(DnsRecordState.CURRENT, update("home", "203.0.113.1", false));
    assertEquals(DnsRecordState.CURRENT, update("home", "203.0.113.2", false));
    assertEquals(DnsRecordState.NOT_OWNED, update("other", "203.0.113.3", false));
    assertEquals(
        List.of("203.0.113.2"), zone().read("app.home." + ZONE, WritableZone.RecordType.A));

    assertEquals(DnsRecordState.CURRENT, update("other", "203.0.113.3", true));
    assertEquals(
        List.of("203.0.113.3"), zone().read("app.home." + ZONE, WritableZone.RecordType.A));
  }

  private DnsRecordState update(String cluster, String address, boolean adopted) throws Exception {
    return new AddressUpdater(zone(), ZONE, new ClusterName(cluster), new IpAddress(address))
        .update("app.home." + ZONE, adopted);
  }

  @Test
  void overridesNoWildcard() throws Exception {
    zone().write("*.proxied." + ZONE, WritableZone.RecordType.A, "192.0.2.9");
    var updater =
        new AddressUpdater(zone(), ZONE, new ClusterName("home"), new IpAddress("203.0.113.1"));

    assertEquals(DnsRecordState.NOT_OWNED, updater.update("app.proxied." + ZONE, false));
    assertEquals(List.of(), zone().read("app.proxied." + ZONE, WritableZone.RecordType.A));
  }
}
