package org.personalcontainers.manager.monitoring.health;

import java.util.List;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.manager.control.reconciler.InternalErrors;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;
import org.personalcontainers.manager.monitoring.health.node.ClockHealthCheck;
import org.personalcontainers.manager.monitoring.health.node.DiskHealthCheck;
import org.personalcontainers.manager.monitoring.health.node.HostConfigurationHealthCheck;
import org.personalcontainers.manager.monitoring.health.node.IdentityHealthCheck;
import org.personalcontainers.manager.monitoring.health.node.LeaderConnectionHealthCheck;
import org.personalcontainers.manager.monitoring.health.node.MaintenanceHealthCheck;
import org.personalcontainers.manager.monitoring.health.node.ManagerHealthCheck;
import org.personalcontainers.manager.monitoring.health.node.MemoryHealthCheck;
import org.personalcontainers.manager.monitoring.health.node.NetworkHealthCheck;
import org.personalcontainers.manager.monitoring.health.node.NodeHealthCheck;
import org.personalcontainers.manager.monitoring.health.node.QuorumHealthCheck;
import org.personalcontainers.manager.monitoring.health.node.RaspberryPiHealthCheck;
import org.personalcontainers.manager.monitoring.health.node.RevokedManagerHealthCheck;
import org.personalcontainers.manager.monitoring.health.node.SwarmHealthCheck;
import org.personalcontainers.manager.monitoring.health.node.VersionHealthCheck;
import org.personalcontainers.manager.monitoring.health.storage.BackupHealthCheck;
import org.personalcontainers.manager.monitoring.health.storage.BlockVolumeHealthCheck;
import org.personalcontainers.manager.monitoring.health.storage.HealFixHealthCheck;
import org.personalcontainers.manager.monitoring.health.storage.ShareHealthCheck;
import org.personalcontainers.manager.monitoring.health.storage.StorageCertificateHealthCheck;
import org.personalcontainers.manager.monitoring.health.storage.VolumeAdviceHealthCheck;
import org.personalcontainers.manager.monitoring.health.storage.VolumeDataHealthCheck;
import org.personalcontainers.manager.monitoring.health.storage.VolumeHealthCheck;
import org.personalcontainers.manager.monitoring.health.workload.CertificateHealthCheck;
import org.personalcontainers.manager.monitoring.health.workload.DatabaseHealthCheck;
import org.personalcontainers.manager.monitoring.health.workload.DeploymentHealthCheck;
import org.personalcontainers.manager.monitoring.health.workload.DynamicDnsHealthCheck;
import org.personalcontainers.manager.monitoring.health.workload.FailoverHealthCheck;
import org.personalcontainers.manager.monitoring.health.workload.HostAccessHealthCheck;
import org.personalcontainers.manager.monitoring.health.workload.ImageHealthCheck;
import org.personalcontainers.manager.monitoring.health.workload.IngressHealthCheck;
import org.personalcontainers.manager.monitoring.health.workload.JobHealthCheck;
import org.personalcontainers.manager.monitoring.health.workload.RequestPathHealthCheck;
import org.personalcontainers.manager.monitoring.health.workload.ServiceHealthCheck;
import org.personalcontainers.manager.monitoring.health.workload.SourceHealthCheck;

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
