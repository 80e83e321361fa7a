package org.personalcontainers.manager.monitoring.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.monitoring.health.GoldenWording.assertWording;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.core.cert.PrivateKeyPem;
import org.personalcontainers.core.cert.TlsCertificate;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.workload.certificates.AcmeOrderRecord;
import org.personalcontainers.manager.workload.certificates.CertificateRecord;

/** Tests the findings about certificates and the internal entry point. */
class CertificateHealthCheckTest {
  private static final String NAME = "blog.example.org";
  private static final String SITE =
      """
      services:
        web:
          image: httpd:2.4
          deploy:
            labels:
              traefik.enable: "true"
              traefik.http.routers.site.rule: "Host(`blog.example.org`)"
      """;

  private final StackApiFixture fixture = new StackApiFixture();
  private final HealthInputs inputs = HealthInputs.of(fixture.cluster());

  private void store(String kind, String name, byte[] json) {
    fixture
        .cluster()
        .write(
            List.of(
                new DocumentWrite.Put(
                    DocumentName.of(kind, name), DocumentWrite.ABSENT, DocumentContent.of(json))));
  }

  private void storeCertificate(int daysLeft) {
    TlsCertificate certificate =
        new TlsCertificate(
            "-----BEGIN CERTIFICATE-----\n", new PrivateKeyPem("-----BEGIN PRIVATE KEY-----\n"));
    Instant end = HealthInputs.NOW.plus(Duration.ofDays(daysLeft));
    CertificateRecord record =
        new CertificateRecord(certificate, "CN=fake", end.minus(Duration.ofDays(90)), end);
    store("certificate", NAME, JsonCodec.of(CertificateRecord.class).write(record));
  }

  private void storeFailedOrder(String name) {
    AcmeOrderRecord.Failure failure =
        new AcmeOrderRecord.Failure("nothing responds on port 80", HealthInputs.NOW);
    AcmeOrderRecord order =
        new AcmeOrderRecord(HealthInputs.NOW, 1, 0, Optional.of(failure), Optional.empty());
    store("certificate-order", name, JsonCodec.of(AcmeOrderRecord.class).write(order));
  }

  private Finding only(String summary) {
    assertEquals(List.of(summary), inputs.summary());
    return inputs.findings().getFirst();
  }

  @ParameterizedTest
  @CsvSource({"25,INFO", "14,WARNING", "-1,WARNING"})
  void failedRenewalBecomesWarningNearExpiry(int daysLeft, Severity severity) {
    storeCertificate(daysLeft);
    storeFailedOrder(NAME);
    Finding finding = only("CERTIFICATE_NOT_RENEWED certificate/" + NAME);
    assertEquals(severity, finding.severity());
    assertWording(daysLeft + " days: " + finding.message());
  }

  @ParameterizedTest
  @CsvSource({"blog.example.org,WARNING", "blog.home.arpa,INFO"})
  void missingCertificateIsWarningOnlyForPublicName(String name, Severity severity) {
    storeFailedOrder(name);
    assertEquals(severity, only("CERTIFICATE_NOT_ISSUED certificate/" + name).severity());
  }

  @Test
  void clusterWithoutEmailIsHealthyUnlessItUsesIssuedCertificate() throws InterruptedException {
    fixture.deploy("site", SITE, Map.of());
    assertEquals(List.of(), inputs.summary());
    storeCertificate(10);
    assertTrue(
        only("CERTIFICATE_NOT_RENEWED certificate/" + NAME).remedy().contains("ingress.email"));
  }

  @Test
  void ignoresUnusedCertificateWithoutEmail() {
    storeCertificate(10);
    assertEquals(List.of(), inputs.summary());
  }

  @Test
  void reportsInternalStackWithoutInternalEntryPoint() throws InterruptedException {
    fixture.deploy(
        "site", SITE + "        traefik.http.routers.site.entrypoints: internal\n", Map.of());
    assertWording(only("INGRESS_MISMATCH stack/site").remedy());
  }

  @Test
  void reportsAdminToolThatIsStillPublic() throws IOException, InterruptedException {
    String label =
        "        traefik.http.routers.site.entrypoints: ${PCCTL_ADMIN_ENTRYPOINT:-websecure}\n";
    // With an internal address, this file is invalid and cannot be updated automatically.
    fixture.deploy(
        "site", SITE + label + "      replicas: ${PCCTL_INTERNAL_ADDRESS:-1}\n", Map.of());
    fixture.perform("site", "stop");
    fixture.applySpec("ingress: {internal: {address: 10.12.0.1}}\n");
    fixture.perform("site", "start");
    assertEquals(
        List.of("INTERNAL_INGRESS_UNAVAILABLE cluster", "INGRESS_MISMATCH stack/site"),
        inputs.summary());
    Finding finding = inputs.findings().getLast();
    assertEquals(Severity.WARNING, finding.severity());
    assertWording(finding.message());
  }
}
