package org.personalcontainers.agent.login;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.personalcontainers.agent.jobs.MonotonicClock;
import org.personalcontainers.core.login.LoginSessions;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.agent.AgentEndpoints;

/**
 * A recent copy of the managers' sessions. It is loaded only while there are requests, and at most
 * once in an interval, however many there are. Thread-safe.
 */
final class SessionCache {
  private static final Duration REFRESH_AFTER = Duration.ofSeconds(10);

  /** Limits how long a removed user keeps access. */
  private static final Duration MAX_AGE = Duration.ofSeconds(45);

  /** Requests with invalid cookies must not take all connections. */
  private static final int MAX_WAITING = 32;

  private record Copy(LoginSessions sessions, NodeName manager, Duration requestedAt) {}

  private final LoginManagers managers;
  private final MonotonicClock clock;
  private final Executor afterInterval;
  private final Semaphore waiting = new Semaphore(MAX_WAITING);
  private volatile Optional<Copy> copy = Optional.empty();

  /** Completes when the next load may begin. */
  private CompletableFuture<Void> ready = CompletableFuture.completedFuture(null);

  private CompletableFuture<Void> lastLoad = ready;
  private boolean isQueued;

  SessionCache(LoginManagers managers, MonotonicClock clock, Duration interval) {
    this.managers = managers;
    this.clock = clock;
    this.afterInterval =
        CompletableFuture.delayedExecutor(
            interval.toMillis(), TimeUnit.MILLISECONDS, Thread::startVirtualThread);
  }

  /** Blocks only after an idle period. Throws if no manager has responded recently. */
  LoginSessions recent() throws IOException {
    if (newerThan(REFRESH_AFTER).isEmpty()) {
      CompletableFuture<Void> load = pendingOrNewLoad();
      if (newerThan(MAX_AGE).isEmpty()) {
        load.join();
      }
    }
    return require();
  }

  /** Waits for a load that begins after this call, to learn about a new session or permission. */
  LoginSessions current() throws IOException {
    if (waiting.tryAcquire()) {
      try {
        queueLoad().join();
      } finally {
        waiting.release();
      }
    }
    return require();
  }

  private LoginSessions require() throws IOException {
    return newerThan(MAX_AGE)
        .orElseThrow(() -> new IOException("no manager has responded"))
        .sessions();
  }

  private Optional<Copy> newerThan(Duration age) {
    return copy.filter(it -> clock.now().minus(it.requestedAt()).compareTo(age) < 0);
  }

  private synchronized CompletableFuture<Void> pendingOrNewLoad() {
    return lastLoad.isDone() ? queueLoad() : lastLoad;
  }

  private synchronized CompletableFuture<Void> queueLoad() {
    if (!isQueued) {
      isQueued = true;
      lastLoad = ready.thenRunAsync(this::load, Thread::startVirtualThread);
      ready = lastLoad.handleAsync((_, _) -> null, afterInterval);
    }
    return lastLoad;
  }

  /**
   * Takes the first manager that has a leader. Without quorum, takes the one that knows the most.
   */
  private void load() {
    synchronized (this) {
      isQueued = false;
    }
    List<Copy> responses = new ArrayList<>();
    for (NodeName manager : lastUsedFirst()) {
      Optional<Copy> response = request(manager);
      if (response.filter(it -> it.sessions().hasLeader()).isPresent()) {
        copy = response;
        return;
      }
      response.ifPresent(responses::add);
    }
    responses.stream()
        .max(Comparator.comparingLong(it -> it.sessions().revision()))
        .ifPresent(best -> copy = Optional.of(best));
  }

  private List<NodeName> lastUsedFirst() {
    Optional<NodeName> last = copy.map(Copy::manager);
    try {
      return managers.names().stream()
          .sorted(Comparator.comparing(name -> !last.equals(Optional.of(name))))
          .toList();
    } catch (IOException unknown) {
      return List.of();
    }
  }

  private Optional<Copy> request(NodeName manager) {
    Duration now = clock.now();
    try {
      return Optional.of(
          new Copy(managers.send(manager, AgentEndpoints.GET_LOGIN_SESSIONS.call()), manager, now));
    } catch (IOException unreachable) {
      return Optional.empty();
    }
  }
}
