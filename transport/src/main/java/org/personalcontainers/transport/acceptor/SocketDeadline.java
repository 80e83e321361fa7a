package org.personalcontainers.transport.acceptor;

import java.io.Closeable;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Closes a channel or socket when the time is up, which unblocks any thread that uses it. One
 * deadline covers the handshake, reads and writes, so they need no separate timeouts.
 */
public final class SocketDeadline implements AutoCloseable {
  /** Closing never blocks, so one thread serves all connections of the process. */
  private static final ScheduledThreadPoolExecutor TIMER = timer();

  private final Closeable connection;
  private final AtomicReference<State> state = new AtomicReference<>(State.RUNNING);
  private final Future<?> timeoutTask;

  /** The first transition out of the running state is final. */
  private enum State {
    RUNNING,
    CANCELED,
    EXPIRED
  }

  private SocketDeadline(Closeable connection, long nanos) {
    this.connection = connection;
    this.timeoutTask = TIMER.schedule(this::expire, nanos, TimeUnit.NANOSECONDS);
  }

  public static SocketDeadline start(Closeable connection, Duration timeout) {
    return startNanos(connection, timeout.toNanos());
  }

  public static SocketDeadline startNanos(Closeable connection, long nanos) {
    return new SocketDeadline(connection, nanos);
  }

  private static ScheduledThreadPoolExecutor timer() {
    ScheduledThreadPoolExecutor timer =
        new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("socket-deadlines").factory());
    timer.setRemoveOnCancelPolicy(true);
    return timer;
  }

  private void expire() {
    if (state.compareAndSet(State.RUNNING, State.EXPIRED)) {
      Sockets.closeQuietly(connection);
    }
  }

  /** The result no longer changes after {@link #close}. */
  public boolean isExpired() {
    return state.get() == State.EXPIRED;
  }

  /** Cancels the deadline. */
  @Override
  public void close() {
    if (state.compareAndSet(State.RUNNING, State.CANCELED)) {
      timeoutTask.cancel(false);
    }
  }
}
