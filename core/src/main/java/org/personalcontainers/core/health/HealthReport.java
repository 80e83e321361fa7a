package org.personalcontainers.core.health;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/**
 * The health of the cluster.
 *
 * @param time when the report was made, by the clock that also set the times of the findings
 * @param findings the most severe first
 */
public record HealthReport(HealthState health, Instant time, List<Finding> findings) {
  public HealthReport {
    findings = List.copyOf(findings);
  }

  public static HealthReport of(Instant time, List<Finding> findings) {
    return new HealthReport(
        HealthState.of(findings),
        time,
        findings.stream().sorted(Comparator.comparing(Finding::severity).reversed()).toList());
  }
}
