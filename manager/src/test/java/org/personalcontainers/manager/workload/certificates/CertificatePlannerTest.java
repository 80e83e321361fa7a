package org.personalcontainers.manager.workload.certificates;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.cert.PrivateKeyPem;
import org.personalcontainers.core.cert.TlsCertificate;
import org.personalcontainers.manager.store.DocumentWrite;

/** Tests which names get a certificate when the limit is exceeded. */
final class CertificatePlannerTest {
  private static final Instant NOW = Instant.parse("2026-03-01T00:00:00Z");
  private static final PrivateKeyPem KEY = new PrivateKeyPem("-----BEGIN PRIVATE KEY-----\n");
  private static final CertificateDomain ZOO = new CertificateDomain("zoo.example.org");
  private static final CertificateRepository EMPTY = new CertificateRepository(new TreeMap<>());

  private final SortedSet<CertificateDomain> required = new TreeSet<>();

  /** Requires names up to the limit, and one more that sorts last. */
  @BeforeEach
  void requireNames() {
    for (int number = 0; number < CertificatePlanner.MAX_CERTIFICATES; number++) {
      required.add(new CertificateDomain("n%03d.example.org".formatted(number)));
    }
    required.add(ZOO);
  }

  private List<CertificatePlanner.Action> plan(DocumentWrite... writes) {
    return CertificatePlanner.plan(NOW, required, EMPTY.after(List.of(writes)));
  }

  /** Returns a 90-day certificate that expires in the given number of days. */
  private static DocumentWrite certificate(CertificateDomain name, int days) {
    Instant until = NOW.plus(Duration.ofDays(days));
    return EMPTY.write(
        name,
        new CertificateRecord(
            new TlsCertificate("-----BEGIN CERTIFICATE-----\n", KEY),
            "CN=fake",
            until.minus(Duration.ofDays(90)),
            until));
  }

  private static List<CertificateDomain> names(
      List<CertificatePlanner.Action> actions, Class<? extends CertificatePlanner.Action> kind) {
    return actions.stream().filter(kind::isInstance).map(CertificatePlanner.Action::name).toList();
  }

  @Test
  void renewsExistingCertificateBeforeNewNames() {
    List<CertificatePlanner.Action> actions = plan(certificate(ZOO, 10));
    assertTrue(
        names(actions, CertificatePlanner.Action.PlaceOrder.class).contains(ZOO),
        actions::toString);
    assertEquals(
        List.of(new CertificateDomain("n099.example.org")),
        names(actions, CertificatePlanner.Action.OverLimit.class));
  }

  @Test
  void continuesPlacedOrder() {
    AcmeOrderRecord.Placement placement =
        new AcmeOrderRecord.Placement(
            URI.create("https://acme.example.org/order/1"), KEY, new TreeMap<>());
    List<CertificatePlanner.Action> actions =
        plan(EMPTY.write(ZOO, AcmeOrderRecord.requested(NOW).withPlacement(placement)));
    assertEquals(List.of(ZOO), names(actions, CertificatePlanner.Action.FinalizeOrder.class));
    assertEquals(
        CertificatePlanner.MAX_CERTIFICATES - 1,
        names(actions, CertificatePlanner.Action.PlaceOrder.class).size());
  }

  @Test
  void ordersWildcardAboveLimit() {
    DocumentWrite[] writes =
        required.stream().map(name -> certificate(name, 60)).toArray(DocumentWrite[]::new);
    CertificateDomain wildcard = new CertificateDomain("*.example.org");
    required.add(wildcard);
    assertEquals(
        List.of(wildcard), names(plan(writes), CertificatePlanner.Action.PlaceOrder.class));
  }

  /** Unused certificates are also in the bundle, and an oversized bundle reaches no node. */
  @Test
  void deletesUnusedCertificateThatExpiresFirstAboveLimit() {
    DocumentWrite[] writes =
        required.stream()
            .map(name -> certificate(name, name.equals(ZOO) ? 40 : 60))
            .toArray(DocumentWrite[]::new);
    required.removeAll(List.of(required.first(), ZOO));
    assertEquals(
        List.of(ZOO), names(plan(writes), CertificatePlanner.Action.DeleteCertificate.class));
  }

  @Test
  void doesNotRecheckNameOverLimitImmediately() {
    AcmeOrderRecord blocked =
        AcmeOrderRecord.requested(NOW)
            .blocked("limit reached", NOW, CertificateSchedule.LIMIT_RECHECK_DELAY);
    List<CertificatePlanner.Action> actions = plan(EMPTY.write(ZOO, blocked));
    assertEquals(List.of(), names(actions, CertificatePlanner.Action.OverLimit.class));
  }
}
