package org.personalcontainers.manager.monitoring.health.workload;

import org.personalcontainers.core.api.cluster.DynamicDnsStatus;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.status.DnsRecordState;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;
import org.personalcontainers.manager.workload.certificates.DynamicDnsController;

/** Reports DNS records that do not follow the cluster's address. */
public final class DynamicDnsHealthCheck implements HealthCheck {
  @Override
  public void check(HealthInput input, FindingCollector findings) {
    DynamicDnsStatus status = DynamicDnsController.STATUS.read(input.documents());
    if (!status.errors().isEmpty()) {
      findings.warning(
          FindingCode.DYNAMIC_DNS_FAILED,
          EventSubject.CLUSTER,
          "The DNS records may be outdated: " + String.join("; ", status.errors()) + ".",
          "Check the internet connection, and ingress.dynamic_dns and its secrets in cluster.yml.");
    }
    status.names().entrySet().stream()
        .filter(it -> it.getValue() == DnsRecordState.NOT_OWNED)
        .map(it -> it.getKey().value())
        .reduce((list, next) -> list + ", " + next)
        .ifPresent(names ->
            findings.info(
                FindingCode.DNS_RECORD_NOT_OWNED,
                EventSubject.CLUSTER,
                "The cluster did not create the DNS records of %s, so it does not update them."
                    .formatted(names),
                "To hand them over, add this to ingress.dynamic_dns in cluster.yml: adopt: [%s]"
                    .formatted(names)));
  }
}
