package org.personalcontainers.agent.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.node.AgentJob;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.value.NodeName;

/** Each observation blocks until the test supplies its result. */
class StatusPollerTest {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final Duration NEVER = Duration.ofDays(1);
  private static final NodeName PI1 = new NodeName("pi1");

  private final BlockingQueue<String> results = new LinkedBlockingQueue<>();
  private final BlockingQueue<String> started = new LinkedBlockingQueue<>();
  private final AtomicInteger fingerprintReads = new AtomicInteger();
  private volatile Object fingerprint = "quiet";
  private final StatusPoller poller =
      new StatusPoller(
          this::collect,
          List::of,
          () -> {
            fingerprintReads.incrementAndGet();
            return fingerprint;
          },
          new StatusPoller.PollTiming(Duration.ofMillis(1), Duration.ofMillis(5), NEVER));
  private final Thread loop = Thread.ofVirtual().unstarted(poller::run);

  @BeforeEach
  void setUp() {
    loop.start();
  }

  @AfterEach
  void tearDown() {
    loop.interrupt();
  }

  private NodeStatus collect() {
    started.add("started");
    try {
      return status(results.take());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return status("interrupted");
    }
  }

  static NodeStatus status(String reason) {
    return NodeStatus.builder(PI1).host(Fact.unknown(reason)).build();
  }

  private CompletableFuture<Optional<StatusSnapshot>> fresh() {
    return async(() -> poller.fresh(Duration.ZERO, LONG));
  }

  private CompletableFuture<Optional<StatusSnapshot>> changed(String hash, Duration wait) {
    return async(() -> poller.awaitChange(hash, wait, LONG));
  }

  private interface BlockingCall {
    Optional<StatusSnapshot> call() throws InterruptedException;
  }

  private static CompletableFuture<Optional<StatusSnapshot>> async(BlockingCall call) {
    CompletableFuture<Optional<StatusSnapshot>> future = new CompletableFuture<>();
    Thread.ofVirtual()
        .start(() -> {
          try {
            future.complete(call.call());
          } catch (InterruptedException e) {
            future.completeExceptionally(e);
          }
        });
    return future;
  }

  private static String reasonOf(CompletableFuture<Optional<StatusSnapshot>> future)
      throws Exception {
    Fact<?> host = future.get(60, TimeUnit.SECONDS).orElseThrow().observation().status().host();
    return ((Fact.Unknown<?>) host).reason();
  }

  private void awaitObservationStart() throws InterruptedException {
    assertEquals("started", started.poll(60, TimeUnit.SECONDS));
  }

  /** Between observations, the fingerprint is read only while a client waits for a change. */
  private void awaitWatch() {
    int previous = fingerprintReads.get();
    Eventually.eventually("a watcher", () -> fingerprintReads.get() > previous);
  }

  /** Observes once, waits briefly for a change that does not come, and returns the hash. */
  private String watchWithoutChange() throws Exception {
    results.add("same");
    String hash = fresh().get(60, TimeUnit.SECONDS).orElseThrow().hash();
    assertEquals(Optional.empty(), changed(hash, Duration.ofMillis(50)).get(60, TimeUnit.SECONDS));
    return hash;
  }

  @Test
  void wakeupWaitsForPauseAfterSlowObservations() throws Exception {
    String hash = "";
    long slowEnd = 0;
    for (int i = 0; i < 2; i++) {
      CompletableFuture<Optional<StatusSnapshot>> slow = fresh();
      awaitObservationStart();
      assertThrows(TimeoutException.class, () -> slow.get(400, TimeUnit.MILLISECONDS));
      slowEnd = System.nanoTime();
      results.add("slow");
      hash = slow.get(60, TimeUnit.SECONDS).orElseThrow().hash();
    }
    results.add("changed");
    poller.wake();

    assertEquals("changed", reasonOf(changed(hash, LONG)));
    assertTrue(Duration.ofNanos(System.nanoTime() - slowEnd).toMillis() >= 600);
  }

  @Test
  void returnsObservationStartedAfterRequest() throws Exception {
    CompletableFuture<Optional<StatusSnapshot>> first = fresh();
    awaitObservationStart();
    CompletableFuture<Optional<StatusSnapshot>> second = fresh();
    awaitPendingRequest(second);
    results.add("before the second request");
    assertEquals("before the second request", reasonOf(first));
    awaitObservationStart();
    results.add("after the second request");
    assertEquals("after the second request", reasonOf(second));
  }

  /** A request is registered once it has raised the requested observation number. */
  private void awaitPendingRequest(CompletableFuture<?> future) {
    Eventually.eventually(
        "a pending request", () -> poller.hasPendingRequest() && !future.isDone());
  }

  @Test
  void doesNotObserveWithoutClients() throws Exception {
    results.add("one");
    assertEquals("one", reasonOf(fresh()));
    awaitObservationStart();
    poller.wake();
    fingerprint = "changed";
    results.add("two");
    assertEquals("two", reasonOf(fresh()));
    awaitObservationStart();
    assertEquals(2, poller.observationCount());
  }

  @Test
  void watchReturnsOnChange() throws Exception {
    results.add("same");
    String hash = fresh().get(60, TimeUnit.SECONDS).orElseThrow().hash();
    CompletableFuture<Optional<StatusSnapshot>> future = changed(hash, LONG);
    awaitWatch();
    results.add("other");
    poller.wake();
    assertEquals("other", reasonOf(future));
  }

  @Test
  void fingerprintChangeTriggersObservation() throws Exception {
    results.add("same");
    String hash = fresh().get(60, TimeUnit.SECONDS).orElseThrow().hash();
    CompletableFuture<Optional<StatusSnapshot>> future = changed(hash, LONG);
    awaitWatch();
    results.add("other");
    fingerprint = "changed";
    assertEquals("other", reasonOf(future));
  }

  /** A result is queued for a second observation, so one would be counted if it ran. */
  @Test
  void watchWithoutChangeTriggersNoObservation() throws Exception {
    results.add("same");
    watchWithoutChange();
    assertEquals(1, poller.observationCount());
  }

  @Test
  void wakeupBetweenWatchesIsNotLost() throws Exception {
    String hash = watchWithoutChange();
    poller.wake();
    results.add("other");
    assertEquals("other", reasonOf(changed(hash, LONG)));
  }

  @Test
  void fingerprintChangeBetweenWatchesIsNotLost() throws Exception {
    String hash = watchWithoutChange();
    fingerprint = "changed";
    results.add("other");
    assertEquals("other", reasonOf(changed(hash, LONG)));
  }

  @Test
  void outdatedHashTriggersObservation() throws Exception {
    watchWithoutChange();
    results.add("other");
    assertEquals("other", reasonOf(changed("outdated hash", LONG)));
  }

  @Test
  void returnsEmptyOnTimeout() throws Exception {
    assertEquals(
        Optional.empty(),
        async(() -> poller.fresh(Duration.ZERO, Duration.ofMillis(20))).get(60, TimeUnit.SECONDS));
  }

  @Test
  void hashIgnoresJobDuration() {
    HostStep step = new HostStep.WriteHosts(PI1, new TreeMap<>());
    Fence fence = new Fence(1, 1, 1);
    NodeStatus status = status("same");
    StatusSnapshot young =
        snapshot(status, List.of(new AgentJob(step, fence, Duration.ofSeconds(1))));
    StatusSnapshot old =
        snapshot(status, List.of(new AgentJob(step, fence, Duration.ofSeconds(9))));
    assertEquals(young.hash(), old.hash());
    assertNotEquals(young.hash(), snapshot(status, List.of()).hash());
    assertNotEquals(young.hash(), snapshot(status("other"), old.observation().jobs()).hash());
  }

  private static StatusSnapshot snapshot(NodeStatus status, List<AgentJob> jobs) {
    return StatusSnapshot.of(1, status, status, jobs);
  }

  /** An explicit request is still served immediately, and a real change ends the throttling. */
  @Test
  void throttlesAfterHundredIdleWakeups() throws Exception {
    results.add("same");
    String hash = fresh().get(60, TimeUnit.SECONDS).orElseThrow().hash();
    CompletableFuture<Optional<StatusSnapshot>> future = changed(hash, LONG);
    awaitWatch();
    for (int wakeups = 1; wakeups <= 100; wakeups++) {
      assertFalse(poller.isThrottled());
      long next = poller.observationCount() + 1;
      results.add("same");
      poller.wake();
      Eventually.eventually("another observation", () -> poller.observationCount() == next);
    }
    assertTrue(poller.isThrottled());
    poller.wake();
    results.add("other");
    assertEquals(102, fresh().get(60, TimeUnit.SECONDS).orElseThrow().number());
    assertEquals("other", reasonOf(future));
    assertFalse(poller.isThrottled());
  }

  private CompletableFuture<Optional<StatusSnapshot>> recent() {
    return async(() -> poller.fresh(NEVER, LONG));
  }

  @Test
  void sharesRecentObservationEvenWhileInProgress() throws Exception {
    CompletableFuture<Optional<StatusSnapshot>> first = fresh();
    awaitObservationStart();
    CompletableFuture<Optional<StatusSnapshot>> second = recent();
    results.add("the same");
    assertEquals("the same", reasonOf(first));
    assertEquals("the same", reasonOf(second));
    assertEquals("the same", reasonOf(recent()));
    assertTrue(started.isEmpty(), "no second observation should start");
  }

  @Test
  void doesNotReuseObservationAfterWakeup() throws Exception {
    results.add("before");
    assertEquals("before", reasonOf(fresh()));
    poller.wake();
    results.add("after");
    assertEquals("after", reasonOf(recent()));
  }
}
