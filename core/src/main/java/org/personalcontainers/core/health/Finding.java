package org.personalcontainers.core.health;

import java.time.Instant;
import java.util.List;
import org.personalcontainers.core.value.StoredDefault;

/**
 * A problem in the cluster, or a piece of advice. Its code and subject identify it.
 *
 * @param since when the condition was first observed
 * @param message what is wrong, in sentences that name the subject
 * @param remedy what the operator should do, preferably a command
 * @param affected the other objects that the message names, such as the bricks of a volume
 * @param confirmed whether it has lasted for the delay of its code and still exists; only then is
 *     it an alert
 */
public record Finding(
    FindingCode code,
    Severity severity,
    EventSubject subject,
    Instant since,
    String message,
    String remedy,
    @StoredDefault("[]") List<EventSubject> affected,
    @StoredDefault("true") boolean confirmed) {
  public Finding {
    affected = List.copyOf(affected);
  }

  public Finding(
      FindingCode code,
      Severity severity,
      EventSubject subject,
      Instant since,
      String message,
      String remedy) {
    this(code, severity, subject, since, message, remedy, List.of(), true);
  }

  /** Returns whether the object is the subject or is affected. */
  public boolean concerns(EventSubject object) {
    return subject.equals(object) || affected.contains(object);
  }

  /** Returns whether both describe the same problem, possibly at different times. */
  public boolean isSameAs(Finding other) {
    return code == other.code && subject.equals(other.subject);
  }

  public Finding withSince(Instant time) {
    return new Finding(code, severity, subject, time, message, remedy, affected, confirmed);
  }

  public Finding asUnconfirmed() {
    return new Finding(code, severity, subject, since, message, remedy, affected, false);
  }
}
