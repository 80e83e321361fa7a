package org.personalcontainers.agent.docker.stack;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.agent.docker.swarm.SwarmNodeMapper;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.image.ImageDetails;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.plan.PlacementConstraints;

/**
 * Keeps services off the nodes whose architecture their image lacks. The Docker CLI does this only
 * if it queries the registry itself, which it does without a timeout.
 *
 * @param manifests returns what is known about an image, without a request
 */
record ArchitectureConstraints(
    DockerApiClient api, Function<String, Optional<RegistryResponse>> manifests) {
  /** The packages exist only for these. */
  private static final List<String> SUPPORTED = List.of("aarch64", "x86_64");

  private static final String EXCLUDE = PlacementConstraints.ARCHITECTURE + " != ";

  /** Returns the stack with the constraints. Its images must be pinned. */
  RenderedStack apply(RenderedStack stack, List<StackServiceJson> running) {
    ComposeFile file = ComposeYaml.parse(stack).orElse(null);
    if (file == null) {
      return stack;
    }
    Map<ServiceName, List<String>> added = new TreeMap<>();
    for (ComposeService service : file.services().values()) {
      List<String> constraints =
          constraints(service.image(), running).stream()
              .filter(it -> !service.metadata().constraints().contains(it))
              .toList();
      if (!constraints.isEmpty()) {
        added.put(service.name(), constraints);
      }
    }
    return added.isEmpty() ? stack : stack.withCompose(ComposeYaml.withAllConstraints(file, added));
  }

  /**
   * If no node can run the image, its task must start and fail, so that the deployment ends with
   * the cause.
   */
  private List<String> constraints(String image, List<StackServiceJson> running) {
    if (manifests.apply(image).orElse(null) instanceof RegistryResponse.Manifest(_, var platforms)
        && !platforms.isEmpty()) {
      List<String> excluded =
          SUPPORTED.stream()
              .filter(it ->
                  Collections.disjoint(
                      ImageDetails.PLATFORMS.getOrDefault(it, List.of()), platforms))
              .toList();
      return !excluded.isEmpty() && hasNodeOtherThan(excluded)
          ? excluded.stream().map(EXCLUDE::concat).toList()
          : List.of();
    }
    return running.stream()
        .filter(service -> service.image().equals(image))
        .limit(1)
        .flatMap(service -> service.placementConstraints().stream())
        .filter(constraint -> constraint.startsWith(EXCLUDE))
        .toList();
  }

  private boolean hasNodeOtherThan(List<String> architectures) {
    return api.get("/nodes") instanceof DockerApiResponse.Ok(JsonNode nodes)
        && nodes
            .valueStream()
            .flatMap(node -> SwarmNodeMapper.parse(node).architecture().stream())
            .anyMatch(it -> !architectures.contains(it));
  }
}
