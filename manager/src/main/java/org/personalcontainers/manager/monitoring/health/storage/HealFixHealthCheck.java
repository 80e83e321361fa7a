package org.personalcontainers.manager.monitoring.health.storage;

import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;

/**
 * Reports a self-heal daemon that runs GlusterFS's stock translator. On a node without a brick, it
 * heals nothing. See ADR 92.
 */
public final class HealFixHealthCheck implements HealthCheck {
  @Override
  public void check(HealthInput input, FindingCollector findings) {
    for (NodeName node : input.cluster().spec().nodes().keySet()) {
      if (input.cluster().ledger().hasBrickOn(node)
          && input.cluster().known(node, NodeStatus::volumes).stream()
              .flatMap(volumes -> volumes.values().stream())
              .anyMatch(GlusterVolume::lacksHealFix)) {
        findings.warning(
            FindingCode.HEAL_FIX_MISSING,
            EventSubject.node(node),
            ("GlusterFS on %s heals files without the heal fix. If a connection fails during a"
                    + " heal, recent writes can be lost.")
                .formatted(node),
            "Run on %s: sudo %s install".formatted(node, GlusterVolume.HEAL_FIX_SCRIPT));
      }
    }
  }
}
