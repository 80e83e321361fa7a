package org.personalcontainers.agent.docker.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.image.RegistryResponse;

/** The fixture's only node has the architecture aarch64. */
class ArchitectureConstraintsTest extends StackDaemonFixture {
  private List<String> constraints(Optional<List<String>> platforms, String... running)
      throws IOException {
    var stack =
        new RenderedStack("services: {web: {image: 'blog:1'}}", new TreeMap<>(), new TreeMap<>());
    RenderedStack result =
        new ArchitectureConstraints(
                daemon.client(), _ -> platforms.map(all -> new RegistryResponse.Manifest("", all)))
            .apply(
                stack,
                StackServiceJson.parseAll(
                    new ObjectMapper().readTree("[" + String.join(",", running) + "]")));
    return ComposeYaml.services(result).findFirst().orElseThrow().metadata().constraints();
  }

  @Test
  void excludesTheArchitectureThatTheImageLacks() throws IOException {
    assertEquals(
        List.of("node.platform.arch != x86_64"), constraints(Optional.of(List.of("linux/arm64"))));
    assertEquals(List.of(), constraints(Optional.of(List.of("linux/arm64", "linux/amd64"))));
  }

  @Test
  void letsTheTaskFailIfNoNodeCanRunTheImage() throws IOException {
    assertEquals(List.of(), constraints(Optional.of(List.of("linux/amd64"))));
  }

  @Test
  void keepsTheConstraintOfTheRunningServiceWithoutTheRegistry() throws IOException {
    String running =
        service(2, NO_UPDATE)
            .replace(
                "\"ForceUpdate\":0",
                "\"Placement\":{\"Constraints\":[\"node.platform.arch != x86_64\",\"node.role == worker\"]}");
    assertEquals(List.of("node.platform.arch != x86_64"), constraints(Optional.empty(), running));
  }
}
