package org.personalcontainers.manager.events;

import org.personalcontainers.core.api.EventSubject;
import org.personalcontainers.core.api.EventType;

/** Receives events that no user caused. Never blocks. */
@FunctionalInterface
public interface EventSink {
  void record(EventType type, EventSubject subject, String message);
}
