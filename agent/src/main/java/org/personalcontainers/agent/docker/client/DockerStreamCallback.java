package org.personalcontainers.agent.docker.client;

import com.github.dockerjava.api.async.ResultCallback;
import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;

/**
 * Receives the items of a docker-java stream on the stream's thread. Unlike docker-java's adapter,
 * it can be closed before the stream has started, and it reports the end only once.
 */
public abstract class DockerStreamCallback<T> implements ResultCallback<T> {
  private final DockerApiClient api;
  private Optional<Closeable> stream = Optional.empty();
  private boolean closed;

  protected DockerStreamCallback(DockerApiClient api) {
    this.api = api;
  }

  /** Called when the stream ends or fails, unless it was closed before. */
  protected abstract void onEnd(DockerApiResponse result);

  @Override
  public synchronized void onStart(Closeable started) {
    stream = Optional.of(started);
    if (closed) {
      close();
    }
  }

  @Override
  public final void onError(Throwable failure) {
    end(api.classify(failure));
  }

  @Override
  public final void onComplete() {
    end(DockerApiClient.EMPTY);
  }

  private synchronized void end(DockerApiResponse result) {
    if (!closed) {
      closed = true;
      onEnd(result);
    }
  }

  @Override
  public final synchronized void close() {
    closed = true;
    try {
      if (stream.isPresent()) {
        stream.get().close();
      }
    } catch (IOException e) {
      // The connection is closed regardless.
    }
  }
}
