package org.personalcontainers.manager.monitoring.health.check;

/** Looks for one kind of problem. A pure function: no clock and no I/O. */
@FunctionalInterface
public interface HealthCheck {
  /**
   * Adds the findings of this check.
   *
   * @param findings contains the findings of earlier checks, whose consequences must not be
   *     reported
   */
  void check(HealthInput input, FindingCollector findings);
}
