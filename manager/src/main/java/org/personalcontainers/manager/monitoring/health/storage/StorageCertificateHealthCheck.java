package org.personalcontainers.manager.monitoring.health.storage;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.status.StorageTlsStatus;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;

/** Reports certificates for Gluster that should have been renewed long ago. */
public final class StorageCertificateHealthCheck implements HealthCheck {
  private static final Duration WARNING_PERIOD = Duration.ofDays(90);

  @Override
  public void check(HealthInput input, FindingCollector findings) {

    for (NodeName node : input.cluster().spec().nodes().keySet()) {
      input
          .cluster()
          .storageTls(node)
          .filter(tls -> tls.mode() == StorageTlsStatus.Mode.ON)
          .flatMap(StorageTlsStatus::certificate)
          .map(StorageTlsStatus.Certificate::expires)
          .filter(expires -> expires.isBefore(input.now().plus(WARNING_PERIOD)))
          .ifPresent(expires -> add(node, expires, expires.isBefore(input.now()), findings));
    }
  }

  private static void add(
      NodeName node, Instant expires, boolean expired, FindingCollector findings) {
    findings.add(
        FindingCode.STORAGE_CERTIFICATE_EXPIRING,
        expired ? Severity.CRITICAL : Severity.WARNING,
        EventSubject.Kind.NODE.named(node),
        "The storage certificate of %s %s on %s and has not been renewed. Without it, the node cannot reconnect to the volumes."
            .formatted(
                node,
                expired ? "expired" : "expires",
                LocalDate.ofInstant(expires, ZoneOffset.UTC)),
        "Check the clocks of "
            + node
            + " and of the leader. To see why the renewal fails, run: pcctl events");
  }
}
