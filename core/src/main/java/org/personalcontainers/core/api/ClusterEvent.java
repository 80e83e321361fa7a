package org.personalcontainers.core.api;

import java.time.Instant;
import java.util.Optional;
import org.personalcontainers.core.health.EventSubject;

/**
 * Something that happened in the cluster.
 *
 * @param id the position in the event log, which is the same on all managers; 0 if the event is not
 *     stored yet
 * @param time the time on the manager that recorded the event
 * @param actor the client that caused the event; empty if the cluster acted on its own
 */
public record ClusterEvent(
    long id,
    Instant time,
    EventType type,
    Severity severity,
    EventSubject subject,
    Optional<Actor> actor,
    String message) {

  /** The severities, from lowest to highest. */
  public enum Severity {
    INFO,
    WARNING,
    ERROR
  }

  /**
   * The client of an API request.
   *
   * @param origin the client's IP address, or "local" for the Unix socket
   */
  public record Actor(String user, String origin) {}

  public ClusterEvent withId(long newId) {
    return new ClusterEvent(newId, time, type, severity, subject, actor, message);
  }
}
