package org.personalcontainers.core.api.control;

/**
 * The result of applying a cluster spec.
 *
 * @param revision the current revision
 * @param diff a line diff against the previous revision; empty if nothing changed
 */
public record ApplySpecResult(Outcome outcome, long revision, String diff, PlanResponse plan) {
  /** Whether anything was written. */
  public enum Outcome {
    CHANGED,
    /** The request matches the current state. */
    UNCHANGED,
    /** The request was a dry run. */
    DRY_RUN
  }
}
