package org.personalcontainers.core.operation;

/**
 * The current phase of a running operation.
 *
 * @param total the amount of work in this phase, in the same unit as {@code done}; 0 if unknown
 */
public record OperationProgress(String phase, long done, long total) {
  /** Returns text such as "copying files (40%)". */
  public String text() {
    return total <= 0 ? phase : phase + " (" + Math.clamp(100 * done / total, 0, 100) + "%)";
  }
}
