package org.personalcontainers.core.api;

import java.util.List;
import java.util.stream.Stream;

/**
 * Events, oldest first.
 *
 * @param last the value of {@code after} for the next request
 * @param pending events that the responding manager has not been able to store yet, for example
 *     because there is no quorum; they appear in {@code events} later
 */
public record EventList(long last, List<ClusterEvent> events, List<ClusterEvent> pending) {
  public EventList {
    events = List.copyOf(events);
    pending = List.copyOf(pending);
  }

  /** Returns the stored events, followed by the pending ones. */
  public List<ClusterEvent> all() {
    return Stream.concat(events.stream(), pending.stream()).toList();
  }
}
