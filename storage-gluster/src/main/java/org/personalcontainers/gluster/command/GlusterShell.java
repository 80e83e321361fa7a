package org.personalcontainers.gluster.command;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.process.CommandRunner.Session;

/**
 * The interactive gluster shell. A query costs one fiftieth of starting a new process. The shell
 * stays open between polls. Thread-safe.
 */
final class GlusterShell {
  /** Without stdbuf, output to a pipe would stay in the buffer. */
  private static final List<String> COMMAND =
      List.of("stdbuf", "-oL", "gluster", "--log-level=ERROR", "--mode=script", "--xml");

  private static final String RESPONSE_START = "<?xml";
  private static final String RESPONSE_END = "</cliOutput>";

  /** Much longer than a normal response, and short compared with an observation. */
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(1);

  /** Longer than the polling interval of an idle node. */
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(15);

  /** Limits the memory that the process can leak. */
  private static final int MAX_QUERIES = 100;

  private final CommandRunner runner;
  private final Duration timeout;
  private final Duration idleTimeout;
  private final ReentrantLock lock = new ReentrantLock(true);
  private volatile boolean waitingForPeers;
  private Optional<Session> session = Optional.empty();
  private boolean enabled = true;
  private long lastUsed;
  private long queries;

  GlusterShell(CommandRunner runner) {
    this(runner, RESPONSE_TIMEOUT, IDLE_TIMEOUT);
  }

  /**
   * Creates a shell.
   *
   * @param timeout how long to wait for one response
   * @param idleTimeout how long the process stays open after the last query
   */
  GlusterShell(CommandRunner runner, Duration timeout, Duration idleTimeout) {
    this.runner = runner;
    this.timeout = timeout;
    this.idleTimeout = idleTimeout;
  }

  /**
   * Returns empty if the shell does not respond promptly, for example while it waits for a stopped
   * glusterd. The caller then runs a separate process, which reports the error.
   */
  Optional<String> query(String command) {
    return waitingForPeers ? Optional.empty() : sendIfEnabled(command, timeout);
  }

  /**
   * Runs a query that can wait long for other nodes. Meanwhile, {@link #query} returns empty
   * instead of waiting too. Only one thread may call this at a time.
   */
  Optional<String> queryPeers(String command, Duration peerTimeout) {
    waitingForPeers = true;
    try {
      return sendIfEnabled(command, peerTimeout);
    } finally {
      waitingForPeers = false;
    }
  }

  private Optional<String> sendIfEnabled(String command, Duration timeout) {
    lock.lock();
    try {
      return enabled ? send(command, timeout) : Optional.empty();
    } finally {
      lock.unlock();
    }
  }

  private Optional<String> send(String command, Duration timeout) {
    Optional<String> response =
        openSession().flatMap(open -> open.request(command, RESPONSE_END, timeout));
    lastUsed = System.nanoTime();
    if (response.isEmpty()) {
      enabled = false;
      closeSession();
    } else if (++queries % MAX_QUERIES == 0) {
      closeSession();
    }
    return response.map(GlusterShell::stripBanner);
  }

  private static String stripBanner(String output) {
    return output.substring(Math.max(0, output.indexOf(RESPONSE_START)));
  }

  /** Enables the shell again after a separate process got a response. */
  void enable() {
    lock.lock();
    try {
      enabled = true;
    } finally {
      lock.unlock();
    }
  }

  private Optional<Session> openSession() {
    if (session.isEmpty()) {
      session = runner.openSession(COMMAND);
      lastUsed = System.nanoTime();
      session.ifPresent(
          open -> Thread.ofVirtual().name("gluster-shell").start(() -> closeWhenIdle(open)));
    }
    return session;
  }

  private void closeWhenIdle(Session open) {
    long remaining = idleTimeout.toNanos();
    while (remaining > 0) {
      LockSupport.parkNanos(remaining);
      remaining = closeIfIdle(open);
    }
  }

  /** Closes the session if it is idle. Returns the time until it should be checked again. */
  private long closeIfIdle(Session open) {
    lock.lock();
    try {
      long remaining = lastUsed + idleTimeout.toNanos() - System.nanoTime();
      boolean isCurrent = session.filter(open::equals).isPresent();
      if (isCurrent && remaining <= 0) {
        closeSession();
      }
      return isCurrent ? remaining : 0;
    } finally {
      lock.unlock();
    }
  }

  private void closeSession() {
    session.ifPresent(Session::close);
    session = Optional.empty();
  }
}
