package org.personalcontainers.manager.store.atomix;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.StoredDocument;

/**
 * Writes continuously through the current leader and remembers what was acknowledged: the last
 * revision of a counter, and one document per write.
 */
final class ContinuousWriter implements AutoCloseable {
  private static final int RETAINED_DOCUMENTS = 500;
  private static final Duration RETRY_DELAY = Duration.ofMillis(5);
  private static final DocumentName COUNTER = new DocumentName("counter");

  private final TestRaftGroup group;
  private final Thread thread;
  private final SortedMap<Long, Long> revisions = new TreeMap<>();
  private volatile boolean closed;
  private volatile Optional<RuntimeException> failure = Optional.empty();
  private final AtomicLong acknowledged = new AtomicLong();
  private final AtomicLong unknown = new AtomicLong();
  private volatile long longestGapMillis;
  private long counterRevision;
  private long number;

  ContinuousWriter(TestRaftGroup group) {
    this.group = group;
    thread = Thread.ofVirtual().name("writer").start(this::run);
  }

  long acknowledged() {
    return acknowledged.get();
  }

  long unknown() {
    return unknown.get();
  }

  long longestGapMillis() {
    return longestGapMillis;
  }

  private void run() {
    try {
      long last = System.nanoTime();
      while (!closed) {
        Optional<AtomixStore> leader =
            group.stores().stream().filter(TestRaftGroup::isLeader).findFirst();
        if (leader.isPresent() && tryWrite(leader.get())) {
          long now = System.nanoTime();
          longestGapMillis = Math.max(longestGapMillis, TimeUnit.NANOSECONDS.toMillis(now - last));
          last = now;
        } else {
          LockSupport.parkNanos(RETRY_DELAY.toNanos());
        }
      }
    } catch (RuntimeException e) {
      failure = Optional.of(e);
    }
  }

  /** Atomically updates the counter, creates a document for this write, and deletes an old one. */
  private boolean tryWrite(DocumentStore store) {
    long term = store.role().term();
    List<DocumentWrite> writes = new ArrayList<>();
    writes.add(
        new DocumentWrite.Put(COUNTER, counterRevision, DocumentContent.of("" + (number + 1))));
    writes.add(new DocumentWrite.Put(name(number + 1), 0, DocumentContent.of("x")));
    Optional<Long> old = Optional.ofNullable(revisions.get(number - RETAINED_DOCUMENTS));
    old.ifPresent(revision ->
        writes.add(new DocumentWrite.Delete(name(number - RETAINED_DOCUMENTS), revision)));
    StoreResult result = store.commit(term, writes);
    switch (result) {
      case StoreResult.Committed(long index) -> acknowledge(index);
      case StoreResult.Conflict conflict -> reloadCounter(store, term);
      case StoreResult.NotLeader notLeader -> {}
      case StoreResult.TooLarge _, StoreResult.Incompatible _ ->
          throw new IllegalStateException(result.describe());
      case StoreResult.Unknown unknownOutcome -> unknown.incrementAndGet();
    }
    return result instanceof StoreResult.Committed;
  }

  private static DocumentName name(long number) {
    return DocumentName.of("write", number);
  }

  private void acknowledge(long index) {
    revisions.remove(number - RETAINED_DOCUMENTS);
    number++;
    counterRevision = index;
    revisions.put(number, index);
    acknowledged.incrementAndGet();
  }

  /**
   * An unacknowledged write may have been committed, so the counter is reloaded from a confirmed
   * leader.
   */
  private void reloadCounter(DocumentStore store, long term) {
    if (!(store.confirmLeadership(term) instanceof StoreResult.Committed)) {
      return;
    }
    StoredDocument counter =
        store.get(COUNTER).orElseThrow(() -> new IllegalStateException("the counter is lost"));
    long counterValue = Long.parseLong(counter.content().text());
    if (counterValue < number) {
      throw new IllegalStateException(
          "write " + number + " was acknowledged, but the counter is " + counterValue);
    }
    number = counterValue;
    counterRevision = counter.revision();
  }

  /** Stops writing and returns the acknowledged writes that are missing or different. */
  List<String> lost(DocumentStore store) {
    close();
    List<String> lost = new ArrayList<>();
    failure.ifPresent(found -> lost.add(found.toString()));
    revisions
        .tailMap(number - RETAINED_DOCUMENTS + 2)
        .forEach((writeNumber, revision) -> {
          if (store
              .get(name(writeNumber))
              .filter(found -> found.revision() == revision)
              .isEmpty()) {
            lost.add("write " + writeNumber + " of revision " + revision);
          }
        });
    return lost;
  }

  static boolean isConfirmedLeader(DocumentStore store) {
    return store.role() instanceof RaftRole.Leader leader
        && store.confirmLeadership(leader.term()) instanceof StoreResult.Committed;
  }

  @Override
  public void close() {
    closed = true;
    boolean interrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
