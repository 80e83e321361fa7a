package org.personalcontainers.manager.monitoring.health;

import org.personalcontainers.core.health.HealthReport;

/** Receives the result of each periodic evaluation. */
@FunctionalInterface
public interface HealthListener {
  /**
   * Must not block.
   *
   * @param leader whether this manager is the leader; otherwise the cluster has no leader, because
   *     followers do not evaluate
   */
  void onReport(HealthReport report, boolean leader);
}
