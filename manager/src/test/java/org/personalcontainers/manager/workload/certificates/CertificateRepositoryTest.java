package org.personalcontainers.manager.workload.certificates;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.cert.PrivateKeyPem;
import org.personalcontainers.core.cert.TlsCertificate;

final class CertificateRepositoryTest {
  private static final Instant NOW = Instant.parse("2026-03-01T00:00:00Z");
  private static final CertificateDomain BLOG = new CertificateDomain("blog.example.org");
  private static final CertificateDomain WILDCARD = new CertificateDomain("*.example.org");
  private static final String TRUSTED = "CN=R12,O=Let's Encrypt,C=US";
  private static final String STAGING =
      "CN=(STAGING) Riddling Rhubarb R12,O=(STAGING) Let's Encrypt";

  private static CertificateRecord certificate(String issuer, int days) {
    return certificate(issuer, 0, days);
  }

  private static CertificateRecord certificate(String issuer, int from, int until) {
    return new CertificateRecord(
        new TlsCertificate(
            "-----BEGIN CERTIFICATE-----\n", new PrivateKeyPem("-----BEGIN PRIVATE KEY-----\n")),
        issuer,
        NOW.plus(Duration.ofDays(from)),
        NOW.plus(Duration.ofDays(until)));
  }

  /** Returns the names whose certificates are in the bundle. */
  private static Set<CertificateDomain> bundledNames(
      CertificateRecord blog, CertificateRecord wildcard) {
    CertificateRepository empty = new CertificateRepository(new TreeMap<>());
    return empty
        .after(List.of(empty.write(BLOG, blog), empty.write(WILDCARD, wildcard)))
        .bundle()
        .certificates()
        .keySet();
  }

  @Test
  void wildcardSupersedesCertificateThatExpiresEarlier() {
    assertEquals(
        Set.of(WILDCARD), bundledNames(certificate(TRUSTED, 30), certificate(TRUSTED, 90)));
    assertEquals(
        Set.of(WILDCARD, BLOG), bundledNames(certificate(TRUSTED, 90), certificate(TRUSTED, 30)));
  }

  @Test
  void stagingWildcardDoesNotSupersedeTrustedCertificate() {
    assertEquals(
        Set.of(WILDCARD, BLOG), bundledNames(certificate(TRUSTED, 30), certificate(STAGING, 90)));
    assertEquals(
        Set.of(WILDCARD), bundledNames(certificate(STAGING, 30), certificate(STAGING, 90)));
  }

  /** For example, a one-year certificate from a private CA. */
  @Test
  void oldWildcardDoesNotSupersedeNewerCertificate() {
    assertEquals(
        Set.of(WILDCARD, BLOG),
        bundledNames(certificate(TRUSTED, 0, 90), certificate("CN=own", -100, 265)));
  }
}
