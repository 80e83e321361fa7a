package org.personalcontainers.lab.drill.bootstrap;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.api.monitoring.EventList;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;
import org.personalcontainers.transport.http.RequestTarget;

/** Polls a manager's events and status to detect a fault point within milliseconds. */
final class BootstrapMonitor implements AutoCloseable {
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);
  private static final long PAUSE_MILLIS = 20;
  private static final byte[] EMPTY_BODY = new byte[0];

  private final Path socket;
  private final JsonCodec<EventList> eventsCodec = JsonCodec.large(EventList.class);
  private final JsonCodec<ClusterStatus> statusCodec = JsonCodec.large(ClusterStatus.class);
  private final CountDownLatch clusterCreated = new CountDownLatch(1);
  private final CountDownLatch reached = new CountDownLatch(1);
  private volatile boolean closed;

  private BootstrapMonitor(Path socket) {
    this.socket = socket;
  }

  /**
   * Starts monitoring.
   *
   * @param socket the socket of a manager that may not have started yet
   * @param executorSocket the current or future manager socket on the node of the fault point
   */
  static BootstrapMonitor watchFor(BootstrapFaultPoint point, Path socket, Path executorSocket) {
    BootstrapMonitor monitor = new BootstrapMonitor(socket);
    Thread.ofVirtual().start(() -> monitor.pollEvents(point));
    Thread.ofVirtual().start(() -> monitor.pollStatus(point));
    if (point.isJoin() && point.phase() == BootstrapFaultPoint.Phase.DURING) {
      Thread.ofVirtual().start(() -> monitor.awaitStart(executorSocket));
    }
    return monitor;
  }

  /** Waits until the manager reports that the cluster exists. */
  void awaitCluster(Duration timeout) {
    if (!await(clusterCreated, timeout)) {
      throw new LabException("the cluster was not created within " + timeout.toSeconds() + " s");
    }
  }

  /** Returns true if the fault point is reached within the timeout. */
  boolean awaitFaultPoint(Duration timeout) {
    return await(reached, timeout);
  }

  private static boolean await(CountDownLatch latch, Duration timeout) {
    try {
      return latch.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabException("interrupted while waiting", e);
    }
  }

  private void pollEvents(BootstrapFaultPoint point) {
    long last = 0;
    while (isActive()) {
      RequestTarget target =
          RequestTarget.of("/v1/events").with("after", "" + last).with("wait", "20");
      Optional<EventList> response = get(target, eventsCodec);
      if (response.isPresent()) {
        clusterCreated.countDown();
        last = response.get().last();
        signalIf(point.isReported(response.get().all()));
      }
    }
  }

  private void pollStatus(BootstrapFaultPoint point) {
    String hash = "";
    while (isActive()) {
      Optional<ClusterStatus> response =
          get(RequestTarget.of("/v1/status").with("hash", hash).with("wait", "5"), statusCodec);
      if (response.isPresent()) {
        hash = response.get().hash();
        signalIf(point.isRunning(response.get()));
      }
    }
  }

  /**
   * A joining manager starts only for the join, and its event is reported only after the join
   * completes.
   */
  private void awaitStart(Path managerSocket) {
    while (isActive()) {
      signalIf(Files.exists(managerSocket));
      pause();
    }
  }

  private void signalIf(boolean condition) {
    if (condition) {
      reached.countDown();
    }
  }

  private boolean isActive() {
    return !closed && reached.getCount() > 0;
  }

  /** Returns empty after a short pause if the manager is unreachable. */
  private <T> Optional<T> get(RequestTarget target, JsonCodec<T> codec) {
    if (Files.exists(socket)) {
      try (BoundedHttpClient httpClient = BoundedHttpClient.unix(socket)) {
        ClientResponse response =
            httpClient.call("GET", target.toString(), EMPTY_BODY, REQUEST_TIMEOUT);
        if (response.isSuccess()) {
          return Optional.of(codec.read(response.body()));
        }
      } catch (IOException e) {
        // The manager is starting or was killed.
      }
    }
    pause();
    return Optional.empty();
  }

  private static void pause() {
    try {
      Thread.sleep(PAUSE_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    closed = true;
  }
}
