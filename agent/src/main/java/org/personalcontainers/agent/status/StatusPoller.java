package org.personalcontainers.agent.status;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.personalcontainers.core.node.AgentJob;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.ObservationPacer;

/**
 * Observes the node on demand. It is idle while no client is waiting, because each observation
 * starts several processes. Thread-safe; concurrent clients share observations.
 */
public final class StatusPoller {
  /** Limits wake-ups that find no change. A crash-looping container can cause them for months. */
  private static final int MAX_IDLE_WAKEUPS = 100;

  private final Supplier<NodeStatus> collector;
  private final Supplier<List<AgentJob>> jobs;
  private final Supplier<?> fingerprint;
  private final PollTiming timing;
  private final PollBackoff backoff;
  private final ObservationPacer pacer = new ObservationPacer();
  private final CrashLoopFilter crashLoopFilter = new CrashLoopFilter();

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition requested = lock.newCondition();
  private final Condition published = lock.newCondition();
  private Optional<StatusSnapshot> latest = Optional.empty();
  private long started;
  private long highestRequested;
  private long wakeups;
  private long handledWakeups;
  private int watchers;
  private int idleWakeups;
  private volatile boolean routine;
  private Object lastFingerprint = "";
  private Duration lastStart = Duration.ZERO;
  private Duration lastEnd = now();
  private Duration totalDuration = Duration.ZERO;
  private Duration interval;

  /** For this time after an observation, only a client's request starts the next one. */
  private Duration pause = Duration.ZERO;

  /**
   * The polling intervals while a client waits for a change.
   *
   * @param debounce the delay between a wake-up and the observation, because wake-ups come in
   *     bursts
   * @param fingerprintInterval how often the file fingerprint is checked
   * @param idleInterval how often the node is observed without any sign of a change
   */
  public record PollTiming(Duration debounce, Duration fingerprintInterval, Duration idleInterval) {
    public static final PollTiming DEFAULT =
        new PollTiming(Duration.ofMillis(100), Duration.ofSeconds(2), Duration.ofSeconds(10));
  }

  /**
   * Creates a poller.
   *
   * @param jobs returns the running jobs; called just before each observation
   * @param fingerprint returns a cheap fingerprint that changes when the node changes
   */
  public StatusPoller(
      Supplier<NodeStatus> collector,
      Supplier<List<AgentJob>> jobs,
      Supplier<?> fingerprint,
      PollTiming timing) {
    this.collector = collector;
    this.jobs = jobs;
    this.fingerprint = fingerprint;
    this.timing = timing;
    this.backoff = new PollBackoff(timing.idleInterval());
    this.interval = timing.idleInterval();
  }

  /** Signals that the node may have changed. Never blocks for long. */
  public void wake() {
    lock.lock();
    try {
      wakeups++;
      requested.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Returns an observation that started after this call, or within the maximum age if there was no
   * wake-up since. Routine observations are not reused, because they can be based on cached facts.
   * Returns empty on timeout.
   */
  public Optional<StatusSnapshot> fresh(Duration maxAge, Duration timeout)
      throws InterruptedException {
    lock.lockInterruptibly();
    try {
      return awaitSnapshot(isRecent(maxAge) && !routine ? started : started + 1, timeout.toNanos());
    } finally {
      lock.unlock();
    }
  }

  private boolean isRecent(Duration maxAge) {
    return started > 0 && wakeups == handledWakeups && now().minus(lastStart).compareTo(maxAge) < 0;
  }

  private Optional<StatusSnapshot> awaitSnapshot(long needed, long timeoutNanos)
      throws InterruptedException {
    highestRequested = Math.max(highestRequested, needed);
    requested.signalAll();
    long remaining = timeoutNanos;
    while (latest.map(StatusSnapshot::number).orElse(0L) < needed) {
      if (remaining <= 0) {
        return Optional.empty();
      }
      remaining = published.awaitNanos(remaining);
    }
    return latest;
  }

  /**
   * Waits for an observation with a different hash, and returns empty if there is none in time. If
   * the client already has the latest hash, no extra observation is triggered, because clients
   * renew their watches constantly.
   */
  public Optional<StatusSnapshot> awaitChange(String hash, Duration wait, Duration timeout)
      throws InterruptedException {
    lock.lockInterruptibly();
    try {
      watchers++;
      return awaitChangeLocked(hash, wait.toNanos(), timeout.toNanos());
    } finally {
      watchers--;
      lock.unlock();
    }
  }

  /**
   * No change is missed: this method checks for wake-ups, and the loop checks the fingerprint
   * immediately. After a pause, the loop checks both.
   */
  private boolean isLatest(String hash) {
    return (isRecent(timing.idleInterval()) || remainingPause().isPositive())
        && latest.filter(last -> last.hash().equals(hash)).isPresent();
  }

  private Optional<StatusSnapshot> awaitChangeLocked(String hash, long wait, long timeout)
      throws InterruptedException {
    long deadline = System.nanoTime() + wait;
    Optional<StatusSnapshot> snapshot =
        awaitSnapshot(isLatest(hash) ? started : started + 1, timeout);
    while (snapshot.isPresent() && snapshot.get().hash().equals(hash)) {
      long remaining = deadline - System.nanoTime();
      if (remaining <= 0) {
        return Optional.empty();
      }
      published.awaitNanos(remaining);
      snapshot = latest;
    }
    return snapshot;
  }

  /** Blocks until an observation shows a service that has not converged. */
  void awaitUnconverged() throws InterruptedException {
    lock.lockInterruptibly();
    try {
      while (!hasUnconvergedServices()) {
        published.await();
      }
    } finally {
      lock.unlock();
    }
  }

  boolean hasUnconvergedServices() {
    return latest().filter(PollBackoff::hasUnconvergedServices).isPresent();
  }

  /** Returns whether a client is waiting for an observation that has not started. */
  boolean hasPendingRequest() {
    lock.lock();
    try {
      return highestRequested > started;
    } finally {
      lock.unlock();
    }
  }

  /** Returns whether the last observation was triggered only by the timer. */
  public boolean isRoutine() {
    return routine;
  }

  /**
   * Returns whether so many wake-ups found no change that further ones are ignored until the
   * interval has elapsed.
   */
  boolean isThrottled() {
    lock.lock();
    try {
      return idleWakeups >= MAX_IDLE_WAKEUPS;
    } finally {
      lock.unlock();
    }
  }

  /** Returns the latest observation, of any age, or empty before the first one. */
  public Optional<StatusSnapshot> latest() {
    lock.lock();
    try {
      return latest;
    } finally {
      lock.unlock();
    }
  }

  /** Returns the number of completed observations. */
  public long observationCount() {
    return latest().map(StatusSnapshot::number).orElse(0L);
  }

  /** Returns the total duration of all observations. */
  public Duration totalDuration() {
    lock.lock();
    try {
      return totalDuration;
    } finally {
      lock.unlock();
    }
  }

  /** Runs until the thread is interrupted. */
  public void run() {
    try {
      while (!Thread.currentThread().isInterrupted()) {
        long number = awaitTrigger();
        Duration start = now();
        List<AgentJob> runningJobs = jobs.get();
        NodeStatus status = collector.get();
        publish(
            StatusSnapshot.of(number, status, crashLoopFilter.filter(status, now()), runningJobs),
            start);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void publish(StatusSnapshot snapshot, Duration start) {
    lock.lock();
    try {
      if (latest.filter(last -> last.hash().equals(snapshot.hash())).isEmpty()) {
        idleWakeups = 0;
      }
      latest = Optional.of(snapshot);
      lastEnd = now();
      totalDuration = totalDuration.plus(lastEnd.minus(start));
      interval = backoff.nextInterval(snapshot);
      // Longer than the leader's pause, so that its next request finds no observation running.
      pause = pacer.pauseAfter(lastEnd.minus(start)).multipliedBy(3).dividedBy(2);
      published.signalAll();
    } finally {
      lock.unlock();
    }
  }

  private long awaitTrigger() throws InterruptedException {
    lock.lockInterruptibly();
    try {
      awaitRequest(remainingPause());
      while (highestRequested <= started && !isObservationDue()) {
        if (watchers == 0) {
          requested.await();
        } else {
          requested.awaitNanos(Math.min(fingerprintInterval().toNanos(), interval.toNanos()));
        }
      }
      Object previous = lastFingerprint;
      lastStart = now();
      lastFingerprint = fingerprint.get();
      routine =
          highestRequested <= started
              && wakeups == handledWakeups
              && lastFingerprint.equals(previous);
      handledWakeups = wakeups;
      return ++started;
    } finally {
      lock.unlock();
    }
  }

  /** An operation waits for the end of each of its jobs. */
  private Duration fingerprintInterval() {
    boolean hasJob =
        latest.stream()
            .flatMap(it -> it.stableStatus().jobs().stream())
            .anyMatch(job -> job.status() instanceof JobStatus.Running);
    return timing.fingerprintInterval().dividedBy(hasJob ? 10 : 1);
  }

  /**
   * Always false without watchers. A change that happens meanwhile is still detected when the next
   * client arrives.
   */
  private boolean isObservationDue() throws InterruptedException {
    if (watchers == 0) {
      return false;
    }
    boolean intervalElapsed = now().minus(lastEnd).compareTo(interval) >= 0;
    if ((intervalElapsed || !isThrottled()) && hasChangeSignal()) {
      idleWakeups = Math.min(idleWakeups + 1, MAX_IDLE_WAKEUPS);
      return true;
    }
    idleWakeups = intervalElapsed ? Math.max(idleWakeups - 1, 0) : idleWakeups;
    return intervalElapsed;
  }

  private boolean hasChangeSignal() throws InterruptedException {
    if (wakeups > handledWakeups) {
      awaitRequest(timing.debounce());
      return true;
    }
    return !fingerprint.get().equals(lastFingerprint);
  }

  private Duration remainingPause() {
    return lastEnd.plus(pause).minus(now());
  }

  private void awaitRequest(Duration timeout) throws InterruptedException {
    long remaining = timeout.toNanos();
    while (remaining > 0 && highestRequested <= started) {
      remaining = requested.awaitNanos(remaining);
    }
  }

  private static Duration now() {
    return Duration.ofNanos(System.nanoTime());
  }
}
