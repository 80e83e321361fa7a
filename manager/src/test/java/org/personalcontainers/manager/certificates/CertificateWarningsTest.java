package org.personalcontainers.manager.certificates;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.ClusterStatus;
import org.personalcontainers.core.api.PlanResponse;
import org.personalcontainers.core.cert.PrivateKeyPem;
import org.personalcontainers.core.cert.TlsCertificate;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.manager.cluster.ClusterSnapshot;
import org.personalcontainers.manager.status.StatusView;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;

/** Certificates are in use, but cluster.yml has no email address to renew them with. */
class CertificateWarningsTest {
  private static final String BLOG =
      """
      services:
        web:
          image: httpd:2.4
          deploy:
            labels:
              traefik.enable: "true"
              traefik.http.routers.blog.rule: "Host(`blog.example.org`)"
      """;

  private final StackApiFixture fixture = new StackApiFixture();

  @BeforeEach
  void deploy() throws InterruptedException {
    assertEquals(200, fixture.deploy("blog", BLOG, Map.of()).status());
  }

  private void storeCertificate(String name) {
    TlsCertificate certificate =
        new TlsCertificate(
            "-----BEGIN CERTIFICATE-----\n", new PrivateKeyPem("-----BEGIN PRIVATE KEY-----\n"));
    Instant from = Instant.parse("2026-01-01T00:00:00Z");
    CertificateRecord record =
        new CertificateRecord(certificate, "CN=fake", from, from.plus(Duration.ofDays(90)));
    DocumentContent content =
        DocumentContent.of(JsonCodec.of(CertificateRecord.class).write(record));
    DocumentName documentName = DocumentName.of("certificate", name);
    fixture
        .cluster()
        .write(List.of(new DocumentWrite.Put(documentName, DocumentWrite.ABSENT, content)));
  }

  private List<String> manualActions() {
    ClusterSnapshot snapshot = ClusterSnapshot.of(fixture.cluster().lastPass().orElseThrow());
    ClusterStatus status =
        new StatusView(fixture.cluster(), ApiFixture.PI1).of(snapshot, Optional.of(ApiFixture.PI1));
    return status.waiting().stream()
        .filter(wait -> wait.kind() == PlanResponse.Kind.MANUAL_ACTION)
        .map(PlanResponse.Wait::text)
        .toList();
  }

  @Test
  void warnsThatCertificatesAreNotRenewed() throws IOException, InterruptedException {
    storeCertificate("blog.example.org");
    String message = manualActions().getFirst();
    assertTrue(message.startsWith("certificates are no longer renewed"), message);
    fixture.applySpec("ingress: {email: me@example.org}\n");
    assertEquals(List.of(), manualActions());
  }

  @Test
  void doesNotWarnAboutUnusedCertificates() {
    assertEquals(List.of(), manualActions());
    storeCertificate("old.example.org");
    assertEquals(List.of(), manualActions());
  }
}
