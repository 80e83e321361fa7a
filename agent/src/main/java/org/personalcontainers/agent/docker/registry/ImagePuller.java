package org.personalcontainers.agent.docker.registry;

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
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.agent.docker.client.ImageDirectories;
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

  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

  /** Memory is rounded to this many MiB, so that the status rarely changes. */
  private static final long MEMORY_STEP = 32;

  private final DockerApiClient docker;
  private final Path root;
  private final CommandRunner runner;
  private final UsageEndpoint usage;
  private final Runnable onChange;
  private final Set<ImageReference> present = new HashSet<>();
  private final Map<ImageReference, Failure> failures = new HashMap<>();
  private StandbyImages wanted =
      new StandbyImages(List.of(), List.of(), List.of(), new TreeMap<>());
  private Optional<UsageCounters> memory = Optional.empty();
  private final Map<ImageReference, Long> downloaded = new HashMap<>();
  private boolean isPulling;

  private record Failure(String error, int count, long retryAt) {}

  /** Ends a pull that is no longer wanted, or that would delay an update. */
  private static final class PullPostponedException extends IOException {
    private static final long serialVersionUID = 1;
  }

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
      // A new update tries again at once.
      failures
          .keySet()
          .removeIf(image -> !operation(request, image).equals(operation(wanted, image)));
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

  private static Optional<String> operation(StandbyImages request, ImageReference image) {
    return Optional.ofNullable(request.awaited().get(image.value()));
  }

  private StandbyStatus.Image state(ImageReference image) {
    if (present.contains(image)) {
      return StandbyStatus.Image.of(ImageState.PRESENT);
    }
    Optional<String> error = Optional.ofNullable(failures.get(image)).map(Failure::error);
    ImageState waiting =
        wanted.pulled().contains(image) ? ImageState.PULLING : ImageState.NOT_PULLED;
    return new StandbyStatus.Image(
        error.isPresent() ? ImageState.FAILED : waiting,
        error,
        operation(wanted, image),
        operation(wanted, image).map(_ -> downloaded.get(image)));
  }

  private void pullAll() {
    for (Optional<ImageReference> next = next(); next.isPresent(); next = next()) {
      Optional<String> error = Optional.empty();
      try {
        pull(next.get());
      } catch (PullPostponedException e) {
        continue;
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

  /** The image of an update comes first, and then one that has not been tried. */
  private synchronized Optional<ImageReference> next() {
    Optional<ImageReference> next =
        wanted.pulled().stream()
            .filter(image -> !present.contains(image))
            .filter(image ->
                Stream.ofNullable(failures.get(image))
                    .allMatch(failure -> System.nanoTime() - failure.retryAt() >= 0))
            .min(
                Comparator.comparing((ImageReference image) -> !isAwaited(image))
                    .thenComparing(failures::containsKey));
    isPulling = next.isPresent();
    return next;
  }

  private synchronized boolean isAwaited(ImageReference image) {
    return operation(wanted, image).isPresent()
        && !present.contains(image)
        && !failures.containsKey(image);
  }

  private synchronized boolean mustPostpone(ImageReference image) {
    return !wanted.pulled().contains(image)
        || (operation(wanted, image).isEmpty()
            && wanted.pulled().stream().anyMatch(this::isAwaited));
  }

  private synchronized void finish(ImageReference image, Optional<String> error) {
    downloaded.remove(image);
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
    List<Path> disks = ImageDirectories.of(docker, root);
    requireSpace(disks);
    Map<String, Long> layers = new HashMap<>();
    AtomicLong reportedAt = new AtomicLong(System.nanoTime());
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
              if (mustPostpone(image)) {
                throw new PullPostponedException();
              }
              requireSpace(disks);
              if (message.path("status").asText().equals("Downloading")) {
                layers.put(
                    message.path("id").asText(), message.at("/progressDetail/current").asLong());
              }
              if (System.nanoTime() - reportedAt.get() > PROGRESS_INTERVAL.toNanos()) {
                reportedAt.set(System.nanoTime());
                report(image, layers.values().stream().mapToLong(Long::longValue).sum());
              }
            });
    // Otherwise a power cut could leave an image with empty files.
    disks.forEach(
        disk -> runner.run(PULL_TIMEOUT, List.of("sync", "--file-system", disk.toString())));
    if (!exists(image)) {
      throw new IOException("Docker does not have the image after its pull");
    }
  }

  private void report(ImageReference image, long bytes) {
    synchronized (this) {
      if (!isAwaited(image)) {
        return;
      }
      downloaded.put(image, bytes);
    }
    onChange.run();
  }

  private static void requireSpace(List<Path> disks) throws IOException {
    for (Path directory : disks) {
      File disk = directory.toFile();
      if (100 * disk.getUsableSpace() < RESERVE_PERCENT * disk.getTotalSpace()) {
        throw new IOException(
            "less than %d%% of the disk with %s is free; to free space, run on that node: docker image prune"
                .formatted(RESERVE_PERCENT, directory));
      }
    }
  }
}
