package org.personalcontainers.manager.store.events;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.personalcontainers.core.api.ClusterEvent;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.monitoring.EventList;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.value.NodeName;

/**
 * The events that one manager has: those stored in Raft, and the pending ones that {@link
 * EventWriter} has yet to store. Thread-safe. Recording an event never blocks.
 */
public final class EventLog implements EventSink {
  static final int MAX_PENDING = 500;
  static final int MAX_MESSAGE_LENGTH = 2_000;

  /** Limits identical events, so that a flapping condition does not evict all other events. */
  static final int MAX_REPEATS_PER_HOUR = 20;

  private static final int MAX_REPEAT_COUNTERS = 256;

  /** A message can quote user input, which must not control the reader's terminal. */
  private static final Pattern CONTROL_CHARACTERS = Pattern.compile("\\p{Cc}+");

  private final NodeName self;
  private final InstantSource clock;
  private final RandomGenerator random = new SecureRandom();
  private final SequencedMap<Long, EventRecord> pending = new LinkedHashMap<>();
  private final SequencedMap<ClusterEvent, Integer> repeats = new LinkedHashMap<>();
  private List<EventRecord> stored = List.of();
  private Runnable onPending = () -> {};
  private boolean closed;

  /**
   * Creates an empty log.
   *
   * @param self this manager's node
   */
  public EventLog(NodeName self, InstantSource clock) {
    this.self = self;
    this.clock = clock;
  }

  @Override
  public void record(EventType type, EventSubject subject, String message) {
    record(type, type.severity(), subject, message);
  }

  /** Records an event whose severity does not follow from its type. */
  public void record(
      EventType type, ClusterEvent.Severity severity, EventSubject subject, String message) {
    record(type, severity, subject, Optional.empty(), message);
  }

  /** Records an event that an API request caused. */
  public void record(
      EventType type, EventSubject subject, ClusterEvent.Actor actor, String message) {
    record(type, type.severity(), subject, Optional.of(actor), message);
  }

  private synchronized void record(
      EventType type,
      ClusterEvent.Severity severity,
      EventSubject subject,
      Optional<ClusterEvent.Actor> actor,
      String message) {
    Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    ClusterEvent event =
        new ClusterEvent(
            0,
            now,
            type,
            severity,
            subject,
            actor,
            truncate(CONTROL_CHARACTERS.matcher(message).replaceAll(" ")));
    EventRecord record = new EventRecord(random.nextLong(), event);
    if (record.isUserAction() || countRepeat(event) <= MAX_REPEATS_PER_HOUR) {
      enqueue(record);
    }
  }

  /** Records an event about this manager's own node. */
  public void recordLocal(EventType type, String message) {
    record(type, EventSubject.node(self), message);
  }

  /** Does not split a surrogate pair, because the result would not be valid in JSON. */
  private static String truncate(String message) {
    return message.length() <= MAX_MESSAGE_LENGTH
        ? message
        : message.substring(0, message.offsetByCodePoints(MAX_MESSAGE_LENGTH + 1, -1));
  }

  private int countRepeat(ClusterEvent event) {
    Instant hour = event.time().truncatedTo(ChronoUnit.HOURS);
    ClusterEvent key =
        new ClusterEvent(
            0,
            hour,
            event.type(),
            event.severity(),
            event.subject(),
            event.actor(),
            event.message());
    int count = repeats.getOrDefault(key, 0) + 1;
    repeats.putLast(key, count);
    if (repeats.size() > MAX_REPEAT_COUNTERS) {
      repeats.pollFirstEntry();
    }
    return count;
  }

  /** Adds the pending events of another manager. Events that this log has already are ignored. */
  public synchronized void addAll(List<EventRecord> records) {
    records.stream()
        .filter(record -> stored.stream().noneMatch(other -> other.key() == record.key()))
        .forEach(this::enqueue);
  }

  /** A full buffer drops its oldest event, but keeps user actions as long as possible. */
  private void enqueue(EventRecord record) {
    pending.putIfAbsent(record.key(), record);
    if (pending.size() > MAX_PENDING) {
      pending.remove(
          pending.values().stream()
              .filter(other -> !other.isUserAction())
              .map(EventRecord::key)
              .findFirst()
              .orElseGet(() -> pending.firstEntry().getKey()));
    }
    onPending.run();
  }

  /** Sets the callback that runs when an event is added. It must not block. */
  synchronized void onPending(Runnable callback) {
    onPending = callback;
  }

  /** Returns the events that are not stored yet, oldest first. */
  synchronized List<EventRecord> pending() {
    return List.copyOf(pending.values());
  }

  /** Replaces the stored events with those that the store has now. */
  synchronized void setStored(List<EventRecord> records) {
    stored = records;
    records.forEach(record -> pending.remove(record.key()));
    notifyAll();
  }

  /** Removes all events, because this manager has left its cluster. */
  synchronized void clear() {
    stored = List.of();
    pending.clear();
  }

  /** Returns all stored and pending events. */
  public EventList list() {
    return list(0, _ -> true);
  }

  /** Returns the matching events that are pending, or stored with an ID above {@code after}. */
  public synchronized EventList list(long after, Predicate<ClusterEvent> filter) {
    return new EventList(
        Math.max(after, lastId()),
        stored.stream().map(EventRecord::event).filter(filter.and(e -> e.id() > after)).toList(),
        pending.values().stream().map(EventRecord::event).filter(filter).toList());
  }

  /** Returns the ID of the newest stored event, or 0. */
  public synchronized long lastId() {
    return stored.isEmpty() ? 0 : stored.getLast().event().id();
  }

  /**
   * Blocks until an event with an ID above {@code after} is stored, or until the timeout.
   *
   * @return false if the manager is shutting down
   */
  public synchronized boolean await(long after, Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    long left = timeout.toNanos();
    while (!closed && lastId() <= after && left > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, left);
      left = deadline - System.nanoTime();
    }
    return !closed;
  }

  /** Ends all waits. */
  public synchronized void shutDown() {
    closed = true;
    notifyAll();
  }
}
