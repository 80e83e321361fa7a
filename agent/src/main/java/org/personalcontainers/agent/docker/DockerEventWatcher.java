package org.personalcontainers.agent.docker;

import static com.github.dockerjava.api.model.EventType.CONTAINER;

import com.github.dockerjava.api.model.Event;
import com.github.dockerjava.api.model.EventActor;
import com.github.dockerjava.api.model.EventType;
import java.io.Closeable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.agent.docker.client.DockerStreamCallback;
import org.personalcontainers.core.status.NodeStatus;

/**
 * Wakes the status poller on each Docker event. The next observation shows what changed, except for
 * failed health checks, which this class remembers. Events are lost while the daemon is down, so
 * callers must not rely on them.
 */
public final class DockerEventWatcher {
  private static final Duration INITIAL_BACKOFF = Duration.ofSeconds(1);
  private static final Duration MAX_BACKOFF = Duration.ofSeconds(15);

  private static final List<EventType> TYPES =
      List.of(EventType.NODE, EventType.NETWORK, EventType.SERVICE, EventType.DAEMON, CONTAINER);

  /** Excludes the exec events of containers, because health checks produce them constantly. */
  private static final List<String> ACTIONS =
      List.of(
          "create",
          "update",
          "remove",
          "destroy",
          "connect",
          "disconnect",
          "reload",
          "health_status");

  private static final int MAX_UNHEALTHY_CONTAINERS = 32;

  private final DockerApiClient api;
  private final Runnable wake;
  private final Runnable onHealthyContainer;
  private final List<String> unhealthy = new ArrayList<>();

  public DockerEventWatcher(Path socket, Runnable wake, Runnable onHealthyContainer) {
    this.api = new DockerApiClient(socket, MAX_BACKOFF);
    this.wake = wake;
    this.onHealthyContainer = onHealthyContainer;
  }

  /** Adds the last containers that failed their health check. */
  public synchronized NodeStatus withUnhealthyContainers(NodeStatus status) {
    return status.toBuilder()
        .unhealthyContainers(Optional.of(List.copyOf(unhealthy)).filter(ids -> !ids.isEmpty()))
        .build();
  }

  private synchronized void addUnhealthy(String container) {
    unhealthy.add(container);
    if (unhealthy.size() > MAX_UNHEALTHY_CONTAINERS) {
      unhealthy.removeFirst();
    }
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
          .withEventFilter(ACTIONS.toArray(String[]::new))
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
      if (event.getType() != CONTAINER) {
        wake.run();
      } else if ("health_status: healthy".equals(event.getAction())) {
        onHealthyContainer.run();
      } else if ("health_status: unhealthy".equals(event.getAction())) {
        Optional.ofNullable(event.getActor())
            .map(EventActor::getId)
            .ifPresent(DockerEventWatcher.this::addUnhealthy);
        wake.run();
      }
    }

    @Override
    protected void onEnd(DockerApiResponse result) {
      ended.countDown();
    }
  }
}
