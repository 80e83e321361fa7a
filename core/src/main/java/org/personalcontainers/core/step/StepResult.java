package org.personalcontainers.core.step;

import java.util.Locale;

/** The outcome of a step request. */
public sealed interface StepResult {
  record Done() implements StepResult {}

  /** A temporary failure. The next reconcile pass can dispatch the step again. */
  record Retry(String problem) implements StepResult {}

  /** A failure that requires manual action. */
  record Blocked(String problem, String remedy) implements StepResult {}

  /** The request's fence is outdated, or the node is not in the state that the step expects. */
  record Stale(String reason) implements StepResult {}

  /** The agent is an older version that does not support the step. */
  record Unsupported(String step) implements StepResult {}

  /** The kinds of results in the metrics. */
  enum Outcome {
    DONE,
    RETRY,
    STUCK,
    STALE,
    UNSUPPORTED;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  default Outcome outcome() {
    return switch (this) {
      case Done _ -> Outcome.DONE;
      case Retry _ -> Outcome.RETRY;
      case Blocked _ -> Outcome.STUCK;
      case Stale _ -> Outcome.STALE;
      case Unsupported _ -> Outcome.UNSUPPORTED;
    };
  }
}
