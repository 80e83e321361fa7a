package org.personalcontainers.core.health;

import java.time.Instant;

/**
 * A problem in the cluster, or a piece of advice. Its code and subject identify it.
 *
 * @param since when the condition was first observed
 * @param message what is wrong, in sentences that name the subject
 * @param remedy what the operator should do, preferably a command
 */
public record Finding(
    FindingCode code,
    Severity severity,
    EventSubject subject,
    Instant since,
    String message,
    String remedy) {
  /** Returns whether both describe the same problem, possibly at different times. */
  public boolean isSameAs(Finding other) {
    return code == other.code && subject.equals(other.subject);
  }

  public Finding withSince(Instant time) {
    return new Finding(code, severity, subject, time, message, remedy);
  }
}
