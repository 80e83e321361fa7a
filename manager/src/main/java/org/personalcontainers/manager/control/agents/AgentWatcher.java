package org.personalcontainers.manager.control.agents;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.transport.http.BoundedHttpClient;

/**
 * Long-polls an agent and reports when its node changes. It provides no observations, and runs only
 * while it is kept alive.
 */
final class AgentWatcher implements AutoCloseable {
  /**
   * If no observation has succeeded for this long, this manager is no longer the leader or the node
   * is down.
   */
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(90);

  private static final Duration MIN_BACKOFF = Duration.ofSeconds(1);
  private static final Duration MAX_BACKOFF = Duration.ofSeconds(15);

  private final BoundedHttpClient agent;
  private final Runnable onChange;
  private volatile State state = State.IDLE;
  private volatile long lastKeepAlive;

  /** Whether the polling thread is running. */
  private enum State {
    IDLE,
    WATCHING,
    CLOSED
  }

  AgentWatcher(BoundedHttpClient agent, Runnable onChange) {
    this.agent = agent;
    this.onChange = onChange;
  }

  synchronized void keepAlive(Executor threads) {
    lastKeepAlive = System.nanoTime();
    if (state == State.IDLE) {
      threads.execute(this::watch); // The state stays idle if no thread can be started.
      state = State.WATCHING;
    }
  }

  private void watch() {
    String lastHash = "";
    Duration backoff = MIN_BACKOFF;
    while (isActive()) {
      try {
        String hash = AgentClient.watch(agent, lastHash).orElse(lastHash);
        notifyIfChanged(lastHash, hash);
        lastHash = hash;
        backoff = MIN_BACKOFF;
      } catch (IOException | DecodeException e) {
        notifyIfChanged(lastHash, "");
        lastHash = "";
        LockSupport.parkNanos(backoff.toNanos());
        backoff = nextBackoff(backoff);
      }
    }
  }

  /** The first hash is not a change. */
  private void notifyIfChanged(String lastHash, String hash) {
    if (!lastHash.isEmpty() && !lastHash.equals(hash) && isActive()) {
      onChange.run();
    }
  }

  private static Duration nextBackoff(Duration backoff) {
    return backoff.multipliedBy(2).compareTo(MAX_BACKOFF) > 0
        ? MAX_BACKOFF
        : backoff.multipliedBy(2);
  }

  private synchronized boolean isActive() {
    boolean expired = System.nanoTime() - lastKeepAlive > IDLE_TIMEOUT.toNanos();
    if (state == State.WATCHING && expired) {
      state = State.IDLE;
    }
    return state == State.WATCHING;
  }

  @Override
  public synchronized void close() {
    state = State.CLOSED;
    agent.close();
  }
}
