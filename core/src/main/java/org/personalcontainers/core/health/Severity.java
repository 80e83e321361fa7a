package org.personalcontainers.core.health;

/** How serious a finding is, in ascending order. */
public enum Severity {
  /** Advice. It affects neither the health of the cluster nor an exit status. */
  INFO,
  /** Something is broken or about to break, but the cluster still works. */
  WARNING,
  /** The cluster cannot be managed, or data is unavailable or at risk. */
  CRITICAL
}
