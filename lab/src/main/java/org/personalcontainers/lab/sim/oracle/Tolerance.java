package org.personalcontainers.lab.sim.oracle;

/**
 * An accepted reason for a run to converge late or incompletely. The report counts the runs for
 * each.
 */
public enum Tolerance {
  DEAD_NODE("deviations caused by a node that failed permanently"),
  LATE_CONVERGENCE("not converged when the plan became empty, but converged within minutes");

  private final String description;

  Tolerance(String description) {
    this.description = description;
  }

  public String description() {
    return description;
  }
}
