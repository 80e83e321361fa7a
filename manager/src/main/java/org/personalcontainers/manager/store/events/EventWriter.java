package org.personalcontainers.manager.store.events;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.process.PeriodicTask;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.StoredDocument;

/**
 * Connects the event log to the store. The leader commits pending events in batches, and a follower
 * sends them to the leader. An event stays pending until this manager reads it from the store, so
 * failures and leader changes only delay it. Without pending events, nothing is written.
 */
public final class EventWriter implements AutoCloseable {
  /** Events that are recorded within this interval after a commit share the next commit. */
  static final Duration BATCH_INTERVAL = Duration.ofMillis(200);

  /**
   * To protect SD cards, the leader commits at most once per this interval after a burst of {@link
   * #BURST_COMMITS}. User actions are exempt, because each of them writes to the store anyway.
   */
  static final Duration SUSTAINED_INTERVAL = Duration.ofSeconds(30);

  static final int BURST_COMMITS = 200;
  static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);
  private static final Duration IDLE_INTERVAL = Duration.ofHours(1);
  private static final int MAX_EVENTS_PER_REQUEST = 50;

  private final EventLog eventLog;
  private final DocumentStore store;
  private final LeaderClient leaderClient;
  private final LongSupplier nanos;
  private final EventRepository repository = new EventRepository();
  private volatile boolean closed;
  private Runnable stop = () -> {};
  private long nextAttemptAt;

  /** The time at which the full burst is available again. Every commit moves it forward. */
  private long budgetFullAt;

  private boolean lastCommitFailed;

  /** Sends a follower's events to the leader. */
  @FunctionalInterface
  public interface LeaderClient {
    void sendEvents(NodeName leader, List<EventRecord> events) throws IOException;
  }

  EventWriter(
      EventLog eventLog, DocumentStore store, LeaderClient leaderClient, LongSupplier nanos) {
    this.eventLog = eventLog;
    this.store = store;
    this.leaderClient = leaderClient;
    this.nanos = nanos;
    this.nextAttemptAt = nanos.getAsLong();
    this.budgetFullAt = nextAttemptAt;
  }

  /**
   * Starts the writer on its own thread.
   *
   * @param log receives internal errors
   */
  public static EventWriter start(
      EventLog eventLog, DocumentStore store, LeaderClient leaderClient, Consumer<String> log) {
    EventWriter writer = new EventWriter(eventLog, store, leaderClient, System::nanoTime);
    PeriodicTask task = new PeriodicTask("store events", SUSTAINED_INTERVAL, log);
    store.onChange(task::wake);
    eventLog.onPending(task::wake);
    writer.stop = task::stop;
    task.start(
        Duration.ZERO,
        () -> {
          writer.runOnce();
          return eventLog.pending().isEmpty() ? IDLE_INTERVAL : BATCH_INTERVAL;
        });
    return writer;
  }

  /** Reads new events from the store, and commits or sends one batch if that is due. Blocks. */
  void runOnce() {
    refresh();
    List<EventRecord> pending = eventLog.pending();
    // An empty store must stay empty, because that identifies a failed bootstrap.
    if (pending.isEmpty() || nanos.getAsLong() - nextAttemptAt < 0 || store.all().isEmpty()) {
      return;
    }
    switch (store.role()) {
      case RaftRole.Leader(long term) -> commit(term, pending);
      case RaftRole.Follower(var leader, _) -> send(leader.node(), pending);
      case RaftRole.NoLeader _ -> {}
    }
  }

  private synchronized void refresh() {
    if (!closed && repository.refresh(store.all())) {
      eventLog.setStored(repository.events());
    }
  }

  private void commit(long term, List<EventRecord> pending) {
    long now = nanos.getAsLong();
    long debt = Math.max(0, budgetFullAt - now);
    if (debt <= SUSTAINED_INTERVAL.toNanos() * (BURST_COMMITS - 1)) {
      budgetFullAt = now + debt + SUSTAINED_INTERVAL.toNanos();
    } else if (lastCommitFailed || pending.stream().noneMatch(EventRecord::isUserAction)) {
      return;
    }
    StoreResult result = store.commit(term, repository.append(pending));
    lastCommitFailed = !(result instanceof StoreResult.Committed);
    delayNextAttempt(lastCommitFailed ? RETRY_INTERVAL : BATCH_INTERVAL);
    refresh();
  }

  private void send(NodeName leader, List<EventRecord> pending) {
    try {
      leaderClient.sendEvents(leader, pending.stream().limit(MAX_EVENTS_PER_REQUEST).toList());
    } catch (IOException e) {
      // The events stay pending and are sent again.
    }
    delayNextAttempt(RETRY_INTERVAL);
  }

  private void delayNextAttempt(Duration delay) {
    nextAttemptAt = nanos.getAsLong() + delay.toNanos();
  }

  @Override
  public synchronized void close() {
    closed = true;
    eventLog.clear();
    stop.run();
  }

  /**
   * The stored events: a ring of small documents, each named after its first event ID. An append
   * rewrites only the last segment. A full segment never changes, so an append that is based on an
   * outdated view is always a conflict. Not thread-safe.
   */
  public static final class EventRepository {
    static final int RETAINED_EVENTS = 1_000;

    /** A segment is full when it has reached this size. */
    static final int SEGMENT_BYTES = 8 * 1024;

    /** Limits the ring to about 0.5 MiB if the messages are long. */
    static final int MAX_SEGMENTS = 64;

    /** More than a segment can hold. */
    private static final int MAX_SEGMENT_EVENTS = 1_000;

    private static final String KIND = "events";
    private static final JsonCodec<Segment> CODEC = JsonCodec.stored(Segment.class);

    private List<StoredSegment> segments = List.of();

    /** The content of one document. */
    public record Segment(List<EventRecord> events) {
      public Segment {
        events = List.copyOf(events);
      }
    }

    /** The events are empty if this manager cannot decrypt or decode the document. */
    private record StoredSegment(StoredDocument document, List<EventRecord> events) {
      static StoredSegment of(StoredDocument document) {
        try {
          return new StoredSegment(document, CODEC.read(document.content().bytes()).events());
        } catch (DecodeException e) {
          return new StoredSegment(document, List.of());
        }
      }

      boolean isAppendable() {
        return !events.isEmpty() && document.content().size() < SEGMENT_BYTES;
      }

      long nextId() {
        long firstId = Long.parseLong(document.name().value().substring(KIND.length() + 1));
        return firstId + (events.isEmpty() ? MAX_SEGMENT_EVENTS : events.size());
      }
    }

    /** Reads the segments that have changed, and returns whether there were any. */
    boolean refresh(SortedMap<DocumentName, StoredDocument> documents) {
      List<StoredSegment> before = segments;
      Map<DocumentName, StoredSegment> cache = new HashMap<>();
      before.forEach(segment -> cache.put(segment.document().name(), segment));
      segments =
          documents.values().stream()
              .filter(document -> document.name().value().startsWith(KIND + "/"))
              .map(document ->
                  Optional.ofNullable(cache.get(document.name()))
                      .filter(cached -> cached.document().equals(document))
                      .orElseGet(() -> StoredSegment.of(document)))
              .toList();
      return !segments.equals(before);
    }

    /** Returns the events, oldest first. */
    List<EventRecord> events() {
      return segments.stream().flatMap(segment -> segment.events().stream()).toList();
    }

    /** Returns the writes that append as many of the events as fit into one segment. */
    List<DocumentWrite> append(List<EventRecord> pending) {
      Optional<StoredSegment> last =
          segments.isEmpty() ? Optional.empty() : Optional.of(segments.getLast());
      Optional<StoredSegment> head = last.filter(StoredSegment::isAppendable);
      long id = last.map(StoredSegment::nextId).orElse(1L);
      List<EventRecord> events = new ArrayList<>(head.map(StoredSegment::events).orElse(List.of()));
      var name = DocumentName.of(KIND, String.format(Locale.ROOT, "%012d", id - events.size()));
      byte[] content = {};
      for (int i = 0; i < pending.size() && content.length < SEGMENT_BYTES; i++) {
        events.add(new EventRecord(pending.get(i).key(), pending.get(i).event().withId(id + i)));
        content = CODEC.write(new Segment(events));
      }
      long revision =
          head.map(segment -> segment.document().revision()).orElse(DocumentWrite.ABSENT);
      List<DocumentWrite> writes = new ArrayList<>();
      writes.add(new DocumentWrite.Put(name, revision, DocumentContent.of(content)));
      if (head.isEmpty()) {
        writes.addAll(evict());
      }
      return writes;
    }

    /** Deletes the oldest segments to make room for a new one. */
    private List<DocumentWrite> evict() {
      List<DocumentWrite> deletes = new ArrayList<>();
      int remaining = events().size();
      for (StoredSegment oldest : segments) {
        remaining -= oldest.events().size();
        if (remaining < RETAINED_EVENTS && segments.size() - deletes.size() < MAX_SEGMENTS) {
          break;
        }
        deletes.add(
            new DocumentWrite.Delete(oldest.document().name(), oldest.document().revision()));
      }
      return deletes;
    }
  }
}
