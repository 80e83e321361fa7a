package org.personalcontainers.manager.store.events;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;

/**
 * The stored events: a ring of small documents, each named after its first event ID. An append
 * rewrites only the last segment. A full segment never changes, so an append that is based on an
 * outdated view is always a conflict. Not thread-safe.
 */
public final class EventRepository {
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
            .map(
                document ->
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
    long revision = head.map(segment -> segment.document().revision()).orElse(DocumentWrite.ABSENT);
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
      deletes.add(new DocumentWrite.Delete(oldest.document().name(), oldest.document().revision()));
    }
    return deletes;
  }
}
