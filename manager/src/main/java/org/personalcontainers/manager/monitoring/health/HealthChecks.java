package org.personalcontainers.manager.monitoring.health;

import java.util.List;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.manager.control.reconciler.InternalErrors;

/** All health checks. Causes come before their consequences. */
final class HealthChecks {
  private static final List<HealthCheck> ALL =
      List.of(
          // Quorum and identity
          new RevokedManagerHealthCheck(),
          new QuorumHealthCheck(),
          new IdentityHealthCheck(),

          // Network
          new NetworkHealthCheck(),

          // Nodes

          new NodeHealthCheck(),

          // Machines
          new DiskHealthCheck(),
          new MemoryHealthCheck(),
          new RaspberryPiHealthCheck(),
          new ClockHealthCheck(),
          new HostConfigurationHealthCheck(),

          // Managers
          new LeaderConnectionHealthCheck(),
          new ManagerHealthCheck(),
          new VersionHealthCheck(),

          // Volumes
          new StorageCertificateHealthCheck(),
          new VolumeDataHealthCheck(),
          new VolumeHealthCheck(),
          new VolumeAdviceHealthCheck(),
          new HealFixHealthCheck(),
          new BlockVolumeHealthCheck(),
          new ShareHealthCheck(),

          // Services and certificates
          new HostAccessHealthCheck(),
          new DeploymentHealthCheck(),
          new DatabaseHealthCheck(),
          new ServiceHealthCheck(),
          DatabaseHealthCheck::addConsequences,
          new ImageHealthCheck(),
          new FailoverHealthCheck(),
          new JobHealthCheck(),
          new SourceHealthCheck(),
          new CertificateHealthCheck(),
          new IngressHealthCheck(),
          new RequestPathHealthCheck(),
          new DynamicDnsHealthCheck(),

          // Backups and alerts
          new BackupHealthCheck(),
          new AlertHealthCheck(),
          new MaintenanceHealthCheck(),

          // Reconciliation
          new SwarmHealthCheck(),
          new OperationHealthCheck(),
          new ReconciliationHealthCheck());

  private HealthChecks() {}

  static List<Finding> evaluate(HealthInput input) {
    FindingCollector findings = new FindingCollector(input.now());
    for (HealthCheck check : ALL) {
      try {
        check.check(input, findings);
      } catch (RuntimeException e) {
        findings.warning(
            FindingCode.HEALTH_UNKNOWN,
            EventSubject.CLUSTER,
            "%s failed: %s."
                .formatted(check.getClass().getSimpleName(), InternalErrors.describe(e)),
            "The other findings are still valid. Please report this bug.");
      }
    }
    return findings.all();
  }
}
