package org.personalcontainers.lab.sim.oracle;

/** Thrown when a run violates an invariant. */
public final class InvariantViolationException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String invariant;

  public InvariantViolationException(String invariant, String detail) {
    super(detail, null, false, false);
    this.invariant = invariant;
  }

  public String invariant() {
    return invariant;
  }

  public String detail() {
    return String.valueOf(getMessage());
  }
}
