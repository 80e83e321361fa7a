package org.personalcontainers.manager.store.events;

import org.personalcontainers.core.api.ClusterEvent;

/**
 * An event as managers buffer, send and store it.
 *
 * @param key a random number that identifies the event before it has an ID, so that it is stored
 *     once even if it is sent or committed again
 */
public record EventRecord(long key, ClusterEvent event) {
  /** Returns whether the event reports a user's action, rather than a condition that can recur. */
  boolean isUserAction() {
    return event.actor().isPresent() && event.severity() == ClusterEvent.Severity.INFO;
  }
}
