package org.personalcontainers.core.api.control;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.value.SortedCopies;

/** A trace in the Trace Event Format, which Perfetto and chrome://tracing can display. */
public record TraceEvents(List<Event> traceEvents) {
  private static final String SPAN = "X";
  private static final String METADATA = "M";

  public TraceEvents {
    traceEvents = List.copyOf(traceEvents);
  }

  /**
   * A span or the name of a track.
   *
   * @param ph the event type
   * @param cat the lane of the track
   * @param tid the track; spans on one track do not overlap
   * @param ts the start, in microseconds since the first span
   * @param dur the duration in microseconds
   */
  public record Event(
      String ph,
      String name,
      String cat,
      int pid,
      int tid,
      long ts,
      long dur,
      SortedMap<String, String> args) {
    public Event {
      args = SortedCopies.copy(args);
    }

    public boolean isSpan() {
      return ph.equals(SPAN);
    }
  }

  public static TraceEvents of(TimingTrace trace) {
    List<TimingTrace.Span> spans =
        trace.spans().stream().sorted(Comparator.comparing(TimingTrace.Span::start)).toList();
    List<Event> events = new ArrayList<>();
    List<Track> tracks = new ArrayList<>();
    for (TimingTrace.Span span : spans) {
      Track track = findTrack(span, tracks, events);
      track.busyUntil = span.end();
      events.add(event(span, track.number, spans.getFirst().start()));
    }
    return new TraceEvents(events);
  }

  private static final class Track {
    private final String lane;
    private final int number;
    private Instant busyUntil = Instant.MIN;

    Track(String lane, int number) {
      this.lane = lane;
      this.number = number;
    }

    boolean isFreeFor(TimingTrace.Span span) {
      return lane.equals(span.lane()) && !busyUntil.isAfter(span.start());
    }
  }

  /** Returns the first free track of the span's lane, adding a track if none is free. */
  private static Track findTrack(TimingTrace.Span span, List<Track> tracks, List<Event> events) {
    return tracks.stream()
        .filter(track -> track.isFreeFor(span))
        .findFirst()
        .orElseGet(() -> {
          Track newTrack = new Track(span.lane(), tracks.size() + 1);
          tracks.add(newTrack);
          events.add(nameEvent(newTrack));
          return newTrack;
        });
  }

  private static Event nameEvent(Track track) {
    SortedMap<String, String> args = new TreeMap<>(Map.of("name", track.lane));
    return new Event(METADATA, "thread_name", track.lane, 1, track.number, 0, 0, args);
  }

  private static Event event(TimingTrace.Span span, int track, Instant origin) {
    long start = micros(Duration.between(origin, span.start()));
    long duration = micros(Duration.between(span.start(), span.end()));
    return new Event(SPAN, span.name(), span.lane(), 1, track, start, duration, new TreeMap<>());
  }

  private static long micros(Duration duration) {
    return duration.toNanos() / 1000;
  }
}
