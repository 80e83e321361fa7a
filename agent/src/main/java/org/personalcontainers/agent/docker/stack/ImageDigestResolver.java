package org.personalcontainers.agent.docker.stack;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.personalcontainers.agent.docker.registry.DockerRegistryApi;
import org.personalcontainers.core.api.PushedImage;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.RenderedStack;
import org.personalcontainers.core.compose.ServiceHashLabel;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.image.RegistryCredential;
import org.personalcontainers.core.image.RegistryResponse;

/**
 * Pins images to digests. With only a tag, each node queries the registry before every container
 * start, waits if the registry is unreachable, and can get a different image each time.
 */
final class ImageDigestResolver {
  /** A deployment without Internet access is delayed once by this timeout. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /**
   * Results are cached, because Docker Hub rate limits every query of a deployment that keeps
   * failing.
   */
  private static final Duration CACHE_TTL = Duration.ofHours(1);

  private final DockerRegistryApi registry;
  private final LongSupplier clock;
  private final Map<String, CachedDigest> cache = new ConcurrentHashMap<>();

  /** The digest that a tag resolved to, if the registry responded. */
  private record CachedDigest(CompletableFuture<Optional<String>> digest, long resolvedAt) {}

  /**
   * Creates a resolver.
   *
   * @param clock monotonic time in nanoseconds
   */
  ImageDigestResolver(DockerRegistryApi registry, LongSupplier clock) {
    this.registry = registry;
    this.clock = clock;
  }

  /** Clears the cache, so that the next deployment resolves tags again. */
  void clearCache() {
    cache.clear();
  }

  RenderedStack pin(
      List<SwarmStackService> running, RenderedStack stack, List<RegistryCredential> credentials) {
    return ComposeYaml.parse("-", stack.compose(), VariableValues.NONE)
            instanceof ComposeParseResult.Parsed(var file, var notices)
        ? stack.withCompose(
            ComposeYaml.withImages(file, images(running, file.services(), credentials)))
        : stack;
  }

  /** Resolves all images in parallel. */
  private Map<ServiceName, String> images(
      List<SwarmStackService> running,
      Map<ServiceName, ComposeService> desired,
      List<RegistryCredential> credentials) {
    Map<ServiceName, CompletableFuture<String>> lookups = new TreeMap<>();
    desired.forEach(
        (name, service) ->
            lookups.put(
                name,
                running.stream()
                    .filter(candidate -> candidate.name().equals(name))
                    .findFirst()
                    .flatMap(candidate -> currentImage(service, candidate))
                    .or(() -> siblingImage(running, service.image()))
                    .map(CompletableFuture::completedFuture)
                    .orElseGet(() -> resolve(service.image(), credentials))));
    Map<ServiceName, String> images = new TreeMap<>();
    lookups.forEach((name, image) -> images.put(name, image.join()));
    return images;
  }

  /**
   * Reuses the running image, so that a moved tag replaces no container and a rollback gets the
   * previous image. A manually set image stays until the service itself changes.
   */
  private static Optional<String> currentImage(ComposeService desired, SwarmStackService running) {
    return Optional.ofNullable(desired.metadata().deployLabels().get(ServiceHashLabel.NAME))
        .flatMap(running::imageOf)
        .or(
            () ->
                Optional.of(running.image())
                    .filter(image -> (image + "@").startsWith(desired.image() + "@")));
  }

  /**
   * A new service gets the digest of a running service with the same tag, because a server and its
   * worker must match.
   */
  private static Optional<String> siblingImage(List<SwarmStackService> running, String image) {
    return running.stream()
        .map(SwarmStackService::image)
        .filter(existing -> existing.startsWith(image + "@"))
        .findFirst();
  }

  private CompletableFuture<String> resolve(String image, List<RegistryCredential> credentials) {
    return image.contains("@") || PushedImage.isPushed(image)
        ? CompletableFuture.completedFuture(image)
        : digest(image, RegistryCredential.find(credentials, image))
            .thenApply(resolved -> resolved.map(digest -> image + "@" + digest).orElse(image));
  }

  private CompletableFuture<Optional<String>> digest(
      String image, Optional<RegistryCredential> credential) {
    return cache
        .compute(
            image + " " + credential.map(RegistryCredential::id).orElse(""),
            (_, existing) ->
                existing != null && clock.getAsLong() - existing.resolvedAt() < CACHE_TTL.toNanos()
                    ? existing
                    : new CachedDigest(
                        CompletableFuture.supplyAsync(
                            () -> queryRegistry(image, credential), Thread::startVirtualThread),
                        clock.getAsLong()))
        .digest();
  }

  private Optional<String> queryRegistry(String image, Optional<RegistryCredential> credential) {
    return registry.inspect(image, credential, TIMEOUT)
            instanceof RegistryResponse.Manifest manifest
        ? Optional.of(manifest.digest()).filter(digest -> !digest.isEmpty())
        : Optional.empty();
  }
}
