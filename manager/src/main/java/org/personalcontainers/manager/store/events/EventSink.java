package org.personalcontainers.manager.store.events;

import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.health.EventSubject;

/** Receives events that no user caused. Never blocks. */
@FunctionalInterface
public interface EventSink {
  void record(EventType type, EventSubject subject, String message);
}
