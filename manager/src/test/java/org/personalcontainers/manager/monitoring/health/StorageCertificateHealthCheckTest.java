package org.personalcontainers.manager.monitoring.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.status.StorageTlsStatus;
import org.personalcontainers.core.value.NodeName;

class StorageCertificateHealthCheckTest {
  private static List<Severity> findings(int daysLeft) {
    var certificate =
        new StorageTlsStatus.Certificate(
            "pi1.a", new TreeSet<>(), HealthInputs.NOW.plus(Duration.ofDays(daysLeft)), true);
    return HealthInputs.healthy()
        .status(
            new NodeName("pi1"),
            status ->
                status.withHost(
                    status
                        .host()
                        .map(host ->
                            host.toBuilder()
                                .storageTls(tls ->
                                    tls.withMode(StorageTlsStatus.Mode.ON)
                                        .withCertificate(certificate))
                                .build())))
        .findings()
        .stream()
        .filter(finding -> finding.code() == FindingCode.STORAGE_CERTIFICATE_EXPIRING)
        .map(Finding::severity)
        .toList();
  }

  @Test
  void warnsNinetyDaysBeforeExpiry() {
    assertEquals(List.of(), findings(91));
    assertEquals(List.of(Severity.WARNING), findings(89));
    assertEquals(List.of(Severity.CRITICAL), findings(-1));
  }
}
