package org.personalcontainers.agent.docker.registry;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.image.RegistryResponse;

/** Deletes unused images. Any doubt that an image can be pulled again keeps it. */
public final class ImagePruner {
  private static final Duration TIME_LIMIT = Duration.ofSeconds(20);

  private final DockerApiClient api;
  private final List<ImageReference> keep;
  private final Function<String, RegistryResponse> registry;
  private final Map<String, RegistryResponse> inspected = new HashMap<>();

  private record Image(String id, List<ImageReference> names) {}

  public ImagePruner(
      DockerApiClient api, List<ImageReference> keep, Function<String, RegistryResponse> registry) {
    this.api = api;
    this.keep = keep;
    this.registry = registry;
  }

  public RegistryResponse prune() {
    long deadline = System.nanoTime() + TIME_LIMIT.toNanos();
    List<Image> images = new ArrayList<>();
    try {
      api.forEach("/images/json", json -> images.add(parse(json))).orThrow();
      api.forEach(
              "/containers/json?all=true",
              container ->
                  images.removeIf(image -> image.id.equals(container.path("ImageID").asText())))
          .orThrow();
    } catch (IOException e) {
      return new RegistryResponse.Failed(
          RegistryResponse.Cause.OTHER, String.valueOf(e.getMessage()));
    }
    // Otherwise a registry that does not respond could use up the time of every attempt.
    Collections.shuffle(images);
    int removed = 0;
    for (Image image : images) {
      if (System.nanoTime() < deadline
          && keep.stream().noneMatch(kept -> mayBe(image, kept))
          && canPull(image)
          && api.run(docker -> docker.removeImageCmd(image.id).withForce(true).exec())
              instanceof DockerApiResponse.Ok) {
        removed++;
      }
    }
    return new RegistryResponse.Pruned(removed);
  }

  private static Image parse(JsonNode json) {
    return new Image(
        json.path("Id").asText(),
        Stream.of("RepoTags", "RepoDigests")
            .flatMap(field -> json.path(field).valueStream())
            .flatMap(name -> ImageReference.parse(name.asText()).stream())
            .toList());
  }

  /** Swarm pulls by digest, so only the registry knows which image a tag means. */
  private boolean mayBe(Image image, ImageReference kept) {
    return image.names.stream()
        .filter(name ->
            name.registry().equals(kept.registry()) && name.repository().equals(kept.repository()))
        .anyMatch(name ->
            name.digest()
                .map(digest ->
                    kept.digest().or(() -> resolve(kept)).map(digest::equals).orElse(true))
                .orElse(name.tag().equals(kept.tag())));
  }

  private boolean canPull(Image image) {
    return image.names.stream().anyMatch(name -> name.digest().isPresent())
        && image.names.stream().allMatch(name -> resolve(name).isPresent());
  }

  private Optional<String> resolve(ImageReference image) {
    return inspected.computeIfAbsent(image.value(), registry)
            instanceof RegistryResponse.Manifest manifest
        ? Optional.of(manifest.digest())
        : Optional.empty();
  }
}
