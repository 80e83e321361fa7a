package org.personalcontainers.manager.health;

import java.util.List;
import org.personalcontainers.core.health.Finding;

/** All health checks. Causes come before their consequences. */
final class HealthChecks {
  private static final List<HealthCheck> ALL =
      List.of(
          // Quorum and identity

          // Network

          // Nodes
          new NodeHealthCheck(),

          // Machines
          new DiskHealthCheck(),
          new MemoryHealthCheck(),
          new RaspberryPiHealthCheck(),
          new ClockHealthCheck(),
          new HostConfigurationHealthCheck(),

          // Managers

          // Volumes

          // Services and certificates

          // Alerts

          // Reconciliation
          new ReconciliationHealthCheck());

  private HealthChecks() {}

  static List<Finding> evaluate(HealthInput input) {
    FindingCollector findings = new FindingCollector(input.now());
    ALL.forEach(check -> check.check(input, findings));
    return findings.all();
  }
}
