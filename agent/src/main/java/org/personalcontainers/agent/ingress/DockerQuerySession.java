package org.personalcontainers.agent.ingress;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.function.Function;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.agent.jobs.MonotonicClock;
import org.personalcontainers.core.status.Fact;

/** A series of Docker API requests that share a deadline. */
record DockerQuerySession(DockerApiClient docker, MonotonicClock clock, Duration deadline) {
  /** The timeout for a whole session. Neither Docker nor Traefik sets one. */
  static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static final String NO_RESPONSE =
      "the Docker daemon on this node timed out, or its response was incomplete or too large";

  /** Computes a result from one or more requests. */
  interface Query<T> {
    T execute(DockerQuerySession session) throws IOException;
  }

  /**
   * Runs a query. The result is unknown if any request fails, and the reason never quotes Docker.
   *
   * @param timeout the timeout for all requests together
   */
  static <T> Fact<T> run(Path socket, MonotonicClock clock, Duration timeout, Query<T> query) {
    try {
      DockerApiClient docker = new DockerApiClient(socket, timeout);
      return Fact.known(
          query.execute(new DockerQuerySession(docker, clock, clock.now().plus(timeout))));
    } catch (IOException e) {
      return Fact.unknown(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Runs a query while holding the lock that allows the agent only one large Docker response at a
   * time.
   */
  <T> T withLock(Lock lock, Query<T> query) throws IOException {
    acquire(lock);
    try {
      return query.execute(this);
    } finally {
      lock.unlock();
    }
  }

  private void acquire(Lock lock) throws IOException {
    try {
      if (!lock.tryLock(remaining().toNanos(), TimeUnit.NANOSECONDS)) {
        throw new IOException(NO_RESPONSE);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(NO_RESPONSE, e);
    }
  }

  List<ObjectNode> list(String path, Function<JsonNode, ObjectNode> filter) throws IOException {
    List<ObjectNode> objects = new ArrayList<>();
    check(
        docker.withTimeout(remaining()).forEach(path, object -> objects.add(filter.apply(object))));
    return objects;
  }

  JsonNode object(String path) throws IOException {
    return check(docker.withTimeout(remaining()).get(path));
  }

  /** Does not quote Docker's message, which may contain sensitive data. */
  private static JsonNode check(DockerApiResponse response) throws IOException {
    return switch (response) {
      case DockerApiResponse.Ok(JsonNode body) -> body;
      case DockerApiResponse.Failed(int status, _) ->
          throw new IOException(
              "Docker returned status "
                  + status
                  + (status == 404
                      ? ": a service was removed while its tasks were being listed"
                      : ": this node is not a swarm manager, or the swarm has no leader"));
      case DockerApiResponse.NotConnected _ ->
          throw new IOException("cannot connect to the Docker daemon on this node");
      case DockerApiResponse.NoResponse _ -> throw new IOException(NO_RESPONSE);
    };
  }

  private Duration remaining() {
    Duration remaining = deadline.minus(clock.now());
    return remaining.isPositive() ? remaining : Duration.ofMillis(1);
  }
}
