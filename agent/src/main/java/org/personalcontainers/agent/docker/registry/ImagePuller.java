package org.personalcontainers.agent.docker.registry;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.agent.usage.UsageEndpoint;
import org.personalcontainers.core.api.workload.PushedImage;
import org.personalcontainers.core.compose.SwarmServiceName;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.image.RegistryCredential;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.image.StandbyImages;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.StandbyStatus;
import org.personalcontainers.core.status.StandbyStatus.ImageState;
import org.personalcontainers.core.status.UsageCounters;

/**
 * Pulls the images that the node would need after a failover, one at a time on a background thread,
 * and keeps the node's {@link StandbyStatus}. Thread-safe.
 */
public final class ImagePuller {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration PULL_TIMEOUT = Duration.ofHours(1);

  /** Registries limit the number of pulls, so the delay doubles with each failure. */
  private static final Duration FIRST_RETRY = Duration.ofMinutes(1);

  private static final int MAX_DOUBLINGS = 6;

  /** The disk keeps this much free, which is more than the threshold of its health check. */
  private static final int RESERVE_PERCENT = 12;

  /** Memory is rounded to this many MiB, so that the status rarely changes. */
  private static final long MEMORY_STEP = 32;

  private final DockerApiClient docker;
  private final Path root;
  private final CommandRunner runner;
  private final UsageEndpoint usage;
  private final Runnable onChange;
  private final Set<ImageReference> present = new HashSet<>();
  private final Map<ImageReference, Failure> failures = new HashMap<>();
  private StandbyImages wanted = new StandbyImages(List.of(), List.of(), List.of());
  private Optional<UsageCounters> memory = Optional.empty();
  private boolean isPulling;

  private record Failure(String error, int count, long retryAt) {}

  public ImagePuller(
      Path dockerSocket, Path root, CommandRunner runner, UsageEndpoint usage, Runnable onChange) {
    this.docker = new DockerApiClient(dockerSocket, TIMEOUT);
    this.root = root;
    this.runner = runner;
    this.usage = usage;
    this.onChange = onChange;
  }

  /**
   * Checks which images the node has, because a user can delete them, and starts to pull the
   * others.
   */
  public void update(StandbyImages request) throws IOException {
    Set<ImageReference> found = new HashSet<>();
    for (ImageReference image : all(request)) {
      if (exists(image)) {
        found.add(image);
      }
    }
    UsageCounters counters = usage.read();
    Optional<SortedMap<String, StandbyStatus.Image>> before = status().map(StandbyStatus::images);
    synchronized (this) {
      if (!request.credentials().equals(wanted.credentials())) {
        failures.clear();
      }
      wanted = request;
      memory = Optional.of(counters);
      present.clear();
      present.addAll(found);
      failures
          .keySet()
          .removeIf(image -> found.contains(image) || !request.pulled().contains(image));
      if (!isPulling) {
        isPulling = true;
        Thread.ofVirtual().name("image-puller").start(this::pullAll);
      }
    }
    if (!before.equals(status().map(StandbyStatus::images))) {
      onChange.run();
    }
  }

  private static List<ImageReference> all(StandbyImages request) {
    return Stream.concat(request.pulled().stream(), request.watched().stream()).toList();
  }

  private boolean exists(ImageReference image) throws IOException {
    DockerApiResponse response = docker.get("/images/" + image + "/json");
    if (response instanceof DockerApiResponse.Failed(int status, _) && status == 404) {
      return false;
    }
    response.orThrow();
    return true;
  }

  public synchronized Optional<StandbyStatus> status() {
    return memory.map(counters -> {
      SortedMap<String, StandbyStatus.Image> images = new TreeMap<>();
      all(wanted).forEach(image -> images.put(image.value(), state(image)));
      SortedMap<SwarmServiceName, Long> services = new TreeMap<>();
      counters
          .containers()
          .forEach(it -> services.merge(it.service(), it.memoryBytes() >> 20, Long::sum));
      services.replaceAll((_, used) -> Math.ceilDiv(used, MEMORY_STEP) * MEMORY_STEP);
      long available = (counters.memoryTotalBytes() - counters.memoryUsedBytes()) >> 20;
      return new StandbyStatus(images, available / MEMORY_STEP * MEMORY_STEP, services);
    });
  }

  private StandbyStatus.Image state(ImageReference image) {
    Failure failure = failures.get(image);
    if (present.contains(image)) {
      return StandbyStatus.Image.of(ImageState.PRESENT);
    }
    return failure != null
        ? new StandbyStatus.Image(ImageState.FAILED, Optional.of(failure.error()))
        : StandbyStatus.Image.of(
            wanted.pulled().contains(image) ? ImageState.PULLING : ImageState.NOT_PULLED);
  }

  private void pullAll() {
    for (Optional<ImageReference> next = next(); next.isPresent(); next = next()) {
      Optional<String> error = Optional.empty();
      try {
        pull(next.get());
      } catch (IOException | RuntimeException e) {
        error =
            Optional.of(
                new RegistryResponse.Failed(
                        RegistryResponse.Cause.OTHER, String.valueOf(e.getMessage()))
                    .detail());
      }
      finish(next.get(), error);
      onChange.run();
    }
  }

  /** An image that has not been tried comes before those that have failed. */
  private synchronized Optional<ImageReference> next() {
    Optional<ImageReference> next =
        wanted.pulled().stream()
            .filter(image -> !present.contains(image))
            .filter(image ->
                Stream.ofNullable(failures.get(image))
                    .allMatch(failure -> System.nanoTime() - failure.retryAt() >= 0))
            .min(Comparator.comparing(failures::containsKey));
    isPulling = next.isPresent();
    return next;
  }

  private synchronized void finish(ImageReference image, Optional<String> error) {
    int count = Optional.ofNullable(failures.remove(image)).map(Failure::count).orElse(0);
    long retryAt = System.nanoTime() + (FIRST_RETRY.toNanos() << Math.min(count, MAX_DOUBLINGS));
    error.ifPresentOrElse(
        text -> failures.put(image, new Failure(text, count + 1, retryAt)),
        () -> present.add(image));
  }

  private synchronized Optional<RegistryCredential> credential(ImageReference image) {
    return RegistryCredential.find(wanted.credentials(), image.value());
  }

  private void pull(ImageReference image) throws IOException {
    if (PushedImage.isPushed(image.value())) {
      throw new IOException("the node has not loaded this pushed image; see: pcctl image ls");
    }
    String directory =
        docker.get("/info") instanceof DockerApiResponse.Ok(JsonNode info)
            ? info.path("DockerRootDir").asText("/")
            : "/";
    File disk = root.resolve(directory.substring(1)).toFile();
    requireSpace(disk);
    docker
        .withTimeout(PULL_TIMEOUT)
        .postAndFollow(
            "/images/create?fromImage="
                + image.name()
                + "&tag="
                + image.digest().orElse(image.tag()),
            DockerRegistryApi.authHeader(credential(image)),
            message -> {
              if (message.has("errorDetail")) {
                throw new IOException(message.at("/errorDetail/message").asText());
              }
              requireSpace(disk);
            });
    // Otherwise a power cut could leave an image with empty files.
    runner.run(PULL_TIMEOUT, List.of("sync", "--file-system", directory));
    if (!exists(image)) {
      throw new IOException("Docker does not have the image after its pull");
    }
  }

  private static void requireSpace(File disk) throws IOException {
    if (100 * disk.getUsableSpace() < RESERVE_PERCENT * disk.getTotalSpace()) {
      throw new IOException("less than " + RESERVE_PERCENT + "% of Docker's disk is free");
    }
  }
}
