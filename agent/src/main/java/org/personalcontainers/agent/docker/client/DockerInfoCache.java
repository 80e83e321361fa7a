package org.personalcontainers.agent.docker.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.personalcontainers.core.status.Fact;

/**
 * Caches {@code GET /info}, for which the daemon starts two processes. A ping is cheap and reports
 * the swarm state, so a recent response is reused while that state is unchanged. Thread-safe.
 */
public final class DockerInfoCache {
  private static final long TTL_NANOS = Duration.ofSeconds(5).toNanos();
  private static final String SWARM_HEADER = "swarm";

  private final DockerApiClient api;
  private final LongSupplier nanoClock;
  private Optional<Entry> last = Optional.empty();
  private final AtomicInteger activeChanges = new AtomicInteger();
  private long generation;

  private record Entry(String swarmState, DockerApiResponse.Ok info, long fetchedAt) {}

  public DockerInfoCache(DockerApiClient api, LongSupplier nanoClock) {
    this.api = api;
    this.nanoClock = nanoClock;
  }

  public DockerApiResponse get() {
    long startGeneration = generation();
    DockerApiResponse ping = api.header("/_ping", SWARM_HEADER);
    return switch (ping) {
      case DockerApiResponse.Ok(JsonNode swarmState) -> get(swarmState.asText(), startGeneration);
      case DockerApiResponse.Failed failed -> api.get("/info");
      case DockerApiResponse.NoResponse noResponse -> noResponse;
      case DockerApiResponse.NotConnected notSent -> notSent;
    };
  }

  /** Old daemons do not report the swarm state in a ping. */
  private DockerApiResponse get(String swarmState, long startGeneration) {
    return swarmState.isEmpty() ? api.get("/info") : cachedOrFetch(swarmState, startGeneration);
  }

  private DockerApiResponse cachedOrFetch(String swarmState, long startGeneration) {
    long now = nanoClock.getAsLong();
    Optional<DockerApiResponse> cached =
        last()
            .filter(entry ->
                entry.swarmState().equals(swarmState) && now - entry.fetchedAt() < TTL_NANOS)
            .map(Entry::info);
    return cached.orElseGet(() -> fetch(swarmState, now, startGeneration));
  }

  private DockerApiResponse fetch(String swarmState, long now, long startGeneration) {
    DockerApiResponse response = api.get("/info");
    if (response instanceof DockerApiResponse.Ok info && isStable(info.body().path("Swarm"))) {
      store(new Entry(swarmState, info, now), startGeneration);
    }
    return response;
  }

  /** Transient states are not cached: joining, no leader, or an error. */
  private static boolean isStable(JsonNode swarm) {
    boolean complete =
        !swarm.path("ControlAvailable").asBoolean()
            || !swarm.path("Cluster").path("ID").asText().isEmpty();
    return switch (swarm.path("LocalNodeState").asText()) {
      case "inactive" -> true;
      case "active" -> complete && swarm.path("Error").asText().isEmpty();
      default -> false;
    };
  }

  /**
   * Runs an action that changes the swarm membership, and discards every response that was
   * requested before it finished.
   */
  public <T> T runChange(Supplier<T> action) {
    activeChanges.incrementAndGet();
    try {
      return action.get();
    } finally {
      invalidate();
      activeChanges.decrementAndGet();
    }
  }

  /**
   * Returns an unknown fact while the membership is changing. A new swarm manager that has no
   * leader yet takes a second to respond, which would delay the whole observation.
   */
  public <T> Fact<T> unlessChanging(Supplier<Fact<T>> query) {
    return activeChanges.get() > 0
        ? Fact.unknown("Docker is joining or leaving a swarm")
        : query.get();
  }

  private synchronized void invalidate() {
    generation++;
    last = Optional.empty();
  }

  private synchronized void store(Entry entry, long startGeneration) {
    if (generation == startGeneration) {
      last = Optional.of(entry);
    }
  }

  private synchronized Optional<Entry> last() {
    return last;
  }

  private synchronized long generation() {
    return generation;
  }
}
