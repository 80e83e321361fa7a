package org.personalcontainers.core.step;

/** The risk class of a step. */
public enum Impact {
  /** Adds or corrects something without affecting anything that is running. */
  SAFE,
  /**
   * Interrupts something that is running. Runs one at a time, and only if the safety check passes.
   */
  DISRUPTIVE,
  /**
   * Interrupts services to complete a change that nothing else depends on. Requires the operator's
   * approval, and the cluster counts as converged without it.
   */
  DEFERRABLE,
  /** Can destroy data. Requires the operator's approval. */
  DESTRUCTIVE;

  public boolean needsApproval() {
    return this == DEFERRABLE || this == DESTRUCTIVE;
  }
}
