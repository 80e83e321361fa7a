package org.personalcontainers.agent.docker.stack;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.image.RegistryHost;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.status.TaskError;

/**
 * Explains task errors that the image causes. Before Docker 29.7, swarm reports most failed pulls
 * as "No such image". It reports a program for another architecture only by its exit code.
 *
 * @param nodes the response to {@code GET /nodes}
 * @param registryResults returns the registry's last response for an image
 */
record ImageErrors(JsonNode nodes, Function<String, Optional<RegistryResponse>> registryResults) {
  /**
   * Docker 29 passes on the error of the pull if the registry requires a login, and from 29.7 in
   * all cases. Its text depends on the image store.
   */
  private static final Pattern PULL_FAILED =
      Pattern.compile(
          String.join(
              "|",
              "No such image",
              "was found but (does not|its platform)",
              "^(error from registry|unauthorized|toomanyrequests):",
              "^(pull access denied|no matching manifest) for ",
              "^(unknown: )?failed to (resolve reference|copy:|extract layer|register layer)",
              "^(manifest for|repository) \\S+ not found",
              "^(Get|Head) \"https?://[^/]+/v2/"));

  /** The platforms that each kernel architecture can run, the native one first. */
  private static final Map<String, List<String>> PLATFORMS =
      Map.of(
          "x86_64", List.of("linux/amd64", "linux/386"),
          "aarch64", List.of("linux/arm64", "linux/arm"),
          "armv7l", List.of("linux/arm"),
          "riscv64", List.of("linux/riscv64"));

  /**
   * Returns the error with its cause and remedy, or unchanged if the image is not the cause.
   *
   * @param location names the task's node
   */
  TaskError explain(JsonNode task, String location, TaskError error) {
    Optional<ImageReference> image =
        ImageReference.parse(task.at("/Spec/ContainerSpec/Image").asText());
    Optional<RegistryResponse> result = image.flatMap(this::lastResult);
    Optional<String> mismatch = result.flatMap(response -> platformMismatch(task, response));
    if (image.isEmpty() || !PULL_FAILED.matcher(task.at("/Status/Err").asText()).find()) {
      return mismatch
          .map(text -> new TaskError(error.cause(), error.message() + ": " + text, error.node()))
          .orElse(error);
    }
    ImageReference name = image.get().withoutDigest();
    return new TaskError(
        result.isEmpty() ? TaskError.Cause.PULL_FAILED_UNEXPLAINED : TaskError.Cause.PULL_FAILED,
        "cannot pull image %s%s: %s"
            .formatted(name, location, mismatch.orElseGet(() -> cause(image.get(), result))),
        error.node(),
        Optional.of(name));
  }

  private Optional<RegistryResponse> lastResult(ImageReference image) {
    return registryResults
        .apply(image.value())
        .or(() -> registryResults.apply(image.withoutDigest().value()));
  }

  private static String cause(ImageReference image, Optional<RegistryResponse> result) {
    RegistryHost registry = image.registry();
    if (result.isEmpty()) {
      return "check the image name, the registry login and the node's network";
    }
    return result.get() instanceof RegistryResponse.Failed failed
        ? failed.problem(registry) + "; " + failed.remedy(registry)
        : "the image exists in "
            + registry
            + ", but the download failed; check the node's network and free disk space, and run"
            + " there: journalctl -u docker";
  }

  private Optional<String> platformMismatch(JsonNode task, RegistryResponse result) {
    if (!(result instanceof RegistryResponse.Manifest manifest) || manifest.platforms().isEmpty()) {
      return Optional.empty();
    }
    return nodes
        .valueStream()
        .filter(node -> node.path("ID").equals(task.path("NodeID")))
        .findFirst()
        .map(node -> PLATFORMS.get(node.at("/Description/Platform/Architecture").asText()))
        .filter(supported -> Collections.disjoint(supported, manifest.platforms()))
        .map(
            supported ->
                "wrong architecture: the image is for %s, but the node is %s; use another image, or build it with: docker buildx build --platform %2$s"
                    .formatted(String.join(", ", manifest.platforms()), supported.getFirst()));
  }
}
