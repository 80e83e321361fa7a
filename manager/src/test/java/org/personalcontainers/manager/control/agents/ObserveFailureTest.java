package org.personalcontainers.manager.control.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.preview.FreshNodes;
import org.personalcontainers.manager.control.reconciler.ReconcilerThread;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.identity.RevokedKeys;

/** Tests internal failures of the leader while it observes or dispatches. No agent is running. */
final class ObserveFailureTest {
  private static final NodeName PI1 = new NodeName("pi1");
  private static final Fence OWN_FENCE = new Fence(1, 7, 3);

  @TempDir private Path directory;

  private final BlockingQueue<Object> events = new ArrayBlockingQueue<>(100);
  private final ReconcilerThread loop = new ReconcilerThread(events::add);
  private final AtomicInteger threads = new AtomicInteger();
  private volatile Executor executor = Thread::startVirtualThread;
  private volatile Supplier<RevokedKeys> revokedKeys = ObserveFailureTest::failToLoad;
  private final HttpAgentGateway gateway =
      new HttpAgentGateway(
          () -> FreshNodes.spec(3).nodes(),
          () -> revokedKeys.get(),
          FenceSignerTest.signer(),
          node -> BoundedHttpClient.unix(directory.resolve(node.name().toString())),
          _ -> {
            throw noThread();
          },
          loop,
          loop,
          this::start,
          () -> {});

  private void start(Runnable task) {
    threads.incrementAndGet();
    executor.execute(task);
  }

  /** The error that the JVM throws when it cannot create a thread. */
  private static OutOfMemoryError noThread() {
    return new OutOfMemoryError("unable to create native thread");
  }

  private static RevokedKeys failToLoad() {
    throw new IllegalStateException("unknown list format");
  }

  @AfterEach
  void close() {
    loop.execute(gateway::close);
    loop.close();
  }

  private String observe() throws InterruptedException {
    loop.execute(() -> gateway.observe(PI1, OWN_FENCE, loop.now(), events::add));
    return next();
  }

  private String next() throws InterruptedException {
    return String.valueOf(events.poll(20, TimeUnit.SECONDS));
  }

  @Test
  void reportsExceptionAndKeepsObserving() throws InterruptedException {
    assertTrue(observe().contains("internal error while observing the node: "));
    revokedKeys = () -> RevokedKeys.NONE;
    String next = observe();
    assertTrue(next.startsWith("Failure["), next);
    assertFalse(next.contains("internal error while observing the node"), next);
  }

  @Test
  void reportsErrorAsFailure() throws InterruptedException {
    revokedKeys =
        () -> {
          throw noThread();
        };
    String result = observe();
    assertTrue(result.contains("internal error while observing the node: "), result);
  }

  @Test
  void reportsErrorDuringDispatch() throws InterruptedException {
    NodeStep hosts = new HostStep.WriteHosts(PI1, new TreeMap<>());
    loop.execute(() -> gateway.dispatch(OWN_FENCE, hosts, loop.now() + 60_000, events::add));
    String result = next();
    assertTrue(result.contains("internal error while dispatching the step: "), result);
  }

  /** The reconciler receives the error and observes again after its restart. */
  @Test
  void keepsObservingAfterThreadCreationFails() throws InterruptedException {
    executor =
        _ -> {
          throw noThread();
        };
    assertTrue(observe().contains("native thread"));
    executor = Thread::startVirtualThread;
    assertTrue(observe().contains("internal error while observing the node: "));
  }

  /** A watcher would add a handshake just when a new leader has the most of them. */
  @Test
  void doesNotStartWatcherAfterFailure() throws InterruptedException {
    observe();
    observe();
    assertEquals(2, threads.get(), "one thread per observation and none for a watcher");
  }
}
