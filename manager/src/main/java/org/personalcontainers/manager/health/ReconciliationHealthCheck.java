package org.personalcontainers.manager.health;

import org.personalcontainers.core.api.ClusterStatus;
import org.personalcontainers.core.api.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.Severity;

/** Reports the work that the reconciler cannot do, unless an earlier finding explains it. */
final class ReconciliationHealthCheck implements HealthCheck {
  @Override
  public void check(HealthInput input, FindingCollector findings) {
    if (input.status().state() == ClusterStatus.State.APPROVAL_REQUIRED) {
      findings.add(
          FindingCode.APPROVAL_REQUIRED,
          Severity.WARNING,
          EventSubject.CLUSTER,
          "A step needs an approval.",
          "To review it, run: pcctl cluster approvals");
    }
  }
}
