package org.personalcontainers.core.api.monitoring;

import java.util.List;
import java.util.stream.Stream;
import org.personalcontainers.core.api.ClusterEvent;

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

  /** Returns the newest events. Pending ones count as the newest. */
  public EventList newest(long limit) {
    return new EventList(last, tail(events, limit - pending.size()), tail(pending, limit));
  }

  private static List<ClusterEvent> tail(List<ClusterEvent> all, long count) {
    return all.subList(all.size() - Math.clamp(count, 0, all.size()), all.size());
  }

  /** Returns one page of this list, which has the events after the given ID. */
  public EventList oldest(long limit, long after) {
    List<ClusterEvent> page = events.stream().limit(limit).toList();
    long end = page.isEmpty() ? after : page.getLast().id();
    return new EventList(
        page.size() < events.size() ? end : last,
        page,
        pending.stream().limit(limit - page.size()).toList());
  }

  /** Returns the stored events, followed by the pending ones. */
  public List<ClusterEvent> all() {
    return Stream.concat(events.stream(), pending.stream()).toList();
  }
}
