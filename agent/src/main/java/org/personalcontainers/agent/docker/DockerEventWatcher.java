package org.personalcontainers.agent.docker;

import com.github.dockerjava.api.model.Event;
import com.github.dockerjava.api.model.EventType;
import java.io.Closeable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/**
 * Wakes the status poller on each Docker event. The content of events is ignored, because the next
 * observation shows what changed. Events are lost while the daemon is down, so callers must not
 * rely on them.
 */
public final class DockerEventWatcher {
  private static final Duration INITIAL_BACKOFF = Duration.ofSeconds(1);
  private static final Duration MAX_BACKOFF = Duration.ofSeconds(15);

  /**
   * Subscribes to node, network, service and daemon events. Container events are excluded, because
   * health checks produce them constantly.
   */
  private static final List<EventType> TYPES =
      List.of(EventType.NODE, EventType.NETWORK, EventType.SERVICE, EventType.DAEMON);

  private final DockerApiClient api;
  private final Runnable wake;

  public DockerEventWatcher(Path socket, Runnable wake) {
    this.api = new DockerApiClient(socket, MAX_BACKOFF);
    this.wake = wake;
  }

  /** Runs until the thread is interrupted. */
  public void run() {
    Duration backoff = INITIAL_BACKOFF;
    try {
      while (!Thread.currentThread().isInterrupted()) {
        backoff = listen(backoff);
        Thread.sleep(backoff);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Reads events until the connection closes, and returns the delay before reconnecting. Connecting
   * and disconnecting also count as events.
   */
  private Duration listen(Duration lastBackoff) throws InterruptedException {
    try (Subscription subscription = new Subscription()) {
      api.streaming("")
          .eventsCmd()
          .withEventTypeFilter(TYPES.toArray(EventType[]::new))
          .exec(subscription);
      subscription.ended.await();
      wake.run();
      Duration backoff = subscription.connected ? INITIAL_BACKOFF : lastBackoff.multipliedBy(2);
      return backoff.compareTo(MAX_BACKOFF) > 0 ? MAX_BACKOFF : backoff;
    }
  }

  private final class Subscription extends DockerStreamCallback<Event> {
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean connected;

    Subscription() {
      super(api);
    }

    @Override
    public synchronized void onStart(Closeable stream) {
      super.onStart(stream);
      connected = true;
      wake.run();
    }

    @Override
    public void onNext(Event event) {
      wake.run();
    }

    @Override
    protected void onEnd(DockerApiResponse result) {
      ended.countDown();
    }
  }
}
