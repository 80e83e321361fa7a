package org.personalcontainers.manager.store.events;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.personalcontainers.core.process.PeriodicTask;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StoreResult;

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
}
