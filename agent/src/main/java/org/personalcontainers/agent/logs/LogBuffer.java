package org.personalcontainers.agent.logs;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.personalcontainers.core.api.workload.StackLogs.Line;

/** Collects lines from concurrently read log streams, up to the size of one response. */
final class LogBuffer {
  /** The limit for one response, which must also fit into a message between managers. */
  static final int MAX_LINES = 2_000;

  static final int MAX_CHARACTERS = 256 * 1024;

  /** When following, lines written within this time are returned together. */
  private static final Duration BATCH_WINDOW = Duration.ofMillis(200);

  /** Which lines to keep when the buffer is full. */
  enum OverflowPolicy {
    /** Drops the oldest lines, because users usually want the end of a log. */
    KEEP_NEWEST,
    /** Stops reading. A following client gets the remaining lines with its next request. */
    KEEP_OLDEST
  }

  private record Entry(Line line, long sequence) {}

  private static final Comparator<Entry> BY_TIME =
      Comparator.<Entry, java.time.Instant>comparing(entry -> entry.line().at())
          .thenComparingLong(Entry::sequence);

  private final OverflowPolicy overflowPolicy;
  private final PriorityQueue<Entry> entries = new PriorityQueue<>(BY_TIME);
  private final TreeSet<String> notices = new TreeSet<>();
  private int characters;
  private long nextSequence;
  private int openStreams;
  private long firstLineAt;

  /**
   * Creates a buffer.
   *
   * @param streams the number of streams that write to it
   */
  LogBuffer(OverflowPolicy overflowPolicy, int streams) {
    this.overflowPolicy = overflowPolicy;
    this.openStreams = streams;
  }

  /** Whether the reader should continue. */
  enum Demand {
    MORE,
    ENOUGH
  }

  synchronized Demand add(Line line) {
    if (isFull() && overflowPolicy == OverflowPolicy.KEEP_OLDEST) {
      return Demand.ENOUGH;
    }
    if (entries.isEmpty()) {
      firstLineAt = System.nanoTime();
    }
    entries.add(new Entry(line, nextSequence++));
    characters += line.text().length();
    while (exceedsLimit()) {
      characters -= entries.remove().line().text().length();
      notices.add(
          "older lines were omitted because the response is too large; use --tail or --since to"
              + " request fewer lines");
    }
    notifyAll();
    return Demand.MORE;
  }

  private boolean isFull() {
    return entries.size() >= MAX_LINES || characters >= MAX_CHARACTERS;
  }

  private boolean exceedsLimit() {
    return entries.size() > MAX_LINES || (characters > MAX_CHARACTERS && entries.size() > 1);
  }

  synchronized void addNotice(String text) {
    notices.add(text);
  }

  synchronized void streamEnded() {
    openStreams--;
    notifyAll();
  }

  /** Blocks until all streams have ended or the timeout expires. */
  synchronized void awaitAll(Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    for (long remaining = millisUntil(deadline);
        openStreams > 0 && remaining > 0;
        remaining = millisUntil(deadline)) {
      wait(remaining);
    }
    if (openStreams > 0) {
      notices.add("logs are incomplete: timed out after " + timeout.toSeconds() + " s; try again");
    }
  }

  /** Blocks until a batch of lines has arrived or the timeout expires. */
  synchronized void awaitFirst(Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    for (long remaining = millisUntil(deadline);
        entries.isEmpty() && remaining > 0;
        remaining = millisUntil(deadline)) {
      wait(remaining);
    }
    long batchDeadline = firstLineAt + BATCH_WINDOW.toNanos();
    for (long remaining = millisUntil(batchDeadline);
        !entries.isEmpty() && !isFull() && remaining > 0;
        remaining = millisUntil(batchDeadline)) {
      wait(remaining);
    }
  }

  private static long millisUntil(long deadline) {
    return TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
  }

  synchronized List<Line> lines() {
    return entries.stream().sorted(BY_TIME).map(Entry::line).toList();
  }

  synchronized List<String> notices() {
    return new ArrayList<>(notices);
  }
}
