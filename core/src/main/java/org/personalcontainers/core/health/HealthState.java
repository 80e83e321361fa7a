package org.personalcontainers.core.health;

import java.util.Collection;
import java.util.Comparator;

/** The health of the cluster, which follows from its most severe finding. */
public enum HealthState {
  HEALTHY,
  DEGRADED,
  CRITICAL;

  public static HealthState of(Collection<Finding> findings) {
    return switch (findings.stream()
        .map(Finding::severity)
        .max(Comparator.naturalOrder())
        .orElse(Severity.INFO)) {
      case INFO -> HEALTHY;
      case WARNING -> DEGRADED;
      case CRITICAL -> CRITICAL;
    };
  }
}
