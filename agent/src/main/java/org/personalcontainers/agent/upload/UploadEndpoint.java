package org.personalcontainers.agent.upload;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.SortedMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.workload.AgentUploadRequest;
import org.personalcontainers.core.api.workload.UploadPiece;
import org.personalcontainers.core.api.workload.UploadResult;
import org.personalcontainers.core.api.workload.UploadResult.UploadState;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/** Writes a piece of an upload or reports whether a path exists. */
public final class UploadEndpoint {
  private static final Duration QUEUE_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(20);
  private static final String BUSY = "the volume is busy or is not responding";

  private final Path root;
  private final Supplier<Fact<SortedMap<HostPath, MountStatus>>> mounts;

  /** A call to a hung mount cannot be interrupted, so it must block no more than one thread. */
  private final Semaphore worker = new Semaphore(1, true);

  /**
   * Creates the endpoint.
   *
   * @param root the root of the node's file system
   */
  public UploadEndpoint(Path root, Supplier<Fact<SortedMap<HostPath, MountStatus>>> mounts) {
    this.root = root;
    this.mounts = mounts;
  }

  public AgentRoute route() {
    return inWorker(AgentRoute.of(AgentEndpoints.UPLOAD, (_, upload) -> execute(upload)));
  }

  AgentRoute inWorker(AgentRoute route) {
    return new AgentRoute(route.endpoint(), request -> runInWorker(route, request));
  }

  private ServerResponse runInWorker(AgentRoute route, ServerRequest request)
      throws InterruptedException {
    if (!worker.tryAcquire(QUEUE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
      return ServerResponse.error(ErrorCode.UNAVAILABLE, BUSY);
    }
    FutureTask<ServerResponse> task =
        new FutureTask<>(() -> {
          try {
            return route.handle(request);
          } finally {
            worker.release();
          }
        });
    Thread.ofPlatform().name("upload").daemon().start(task);
    try {
      return task.get(WRITE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      return ServerResponse.error(ErrorCode.UNAVAILABLE, BUSY);
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    }
  }

  Path mounted(HostPath volume) throws IOException {
    if (mounts
        .get()
        .ifKnown()
        .map(all -> all.get(volume))
        .filter(MountStatus::isResponsive)
        .isEmpty()) {
      throw new IOException(volume + " is not mounted or is not responding");
    }
    return root.resolve(volume.value().substring(1)).toAbsolutePath();
  }

  private UploadResult execute(AgentUploadRequest upload) throws IOException {
    Path volume = Path.of(upload.volume().value());
    UploadStaging staging =
        new UploadStaging(
            mounted(upload.volume()), volume.relativize(Path.of(upload.path().value())));
    if (upload.piece().filter(piece -> piece.mode() == UploadPiece.Mode.COMPARE).isPresent()) {
      return new UploadResult(
          upload.path(), UploadState.EXISTS, staging.compare(upload.piece().get().entries()));
    }
    UploadState state =
        upload.piece().isPresent()
            ? staging.write(upload.piece().get(), Instant.now())
            : staging.state();
    return new UploadResult(upload.path(), state);
  }
}
