package org.personalcontainers.agent.docker.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.docker.FakeDockerDaemon;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.core.compose.rendered.ContentHashedName;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.rendered.SwarmConfigOrSecret;
import org.personalcontainers.core.value.StackName;

/** Tests pruning of a stack's unused configs and secrets. */
class StackConfigsAndSecretsTest {
  private static final String BUSY = "{\"message\":\"context deadline exceeded\"}";
  private static final String FILTER =
      "?filters=" + StackDaemonFixture.encoded("{\"label\":[\"com.docker.stack.namespace=blog\"]}");

  @Test
  void retriesPruningWhenDaemonIsBusy(@TempDir Path directory) throws IOException {
    try (FakeDockerDaemon daemon = new FakeDockerDaemon(directory.resolve("docker.sock"))) {
      daemon
          .stubOnce("GET /services", 500, BUSY)
          .stub("GET /services", 200, "[]")
          .stubOnce("GET /configs" + FILTER, 500, BUSY)
          .stub("GET /configs" + FILTER, 200, "[{\"ID\":\"c1\",\"Spec\":{\"Name\":\"old\"}}]")
          .stub("GET /secrets" + FILTER, 200, "[]")
          .stubOnce("DELETE /configs/c1", 500, BUSY)
          .stub("DELETE /configs/c1", 204, "");
      RenderedStack stack = new RenderedStack("services: {}", new TreeMap<>(), new TreeMap<>());
      new StackConfigsAndSecrets(daemon.client()).prune(new StackName("blog"), stack);
      List<String> deleted =
          daemon.requests().stream().filter(request -> request.startsWith("DELETE")).toList();
      assertEquals(List.of("DELETE /configs/c1", "DELETE /configs/c1"), deleted);
    }
  }

  @Test
  void listsConfigsWhoseContentExceedsResponseLimit(@TempDir Path directory) throws IOException {
    String config =
        "{\"ID\":\"c1\",\"Spec\":{\"Name\":\"old\",\"Data\":\"" + "A".repeat(700_000) + "\"}}";
    try (FakeDockerDaemon daemon = new FakeDockerDaemon(directory.resolve("docker.sock"))) {
      daemon.stub("GET /configs" + FILTER, 200, Collections.nCopies(10, config).toString());

      DockerApiResponse response =
          new StackConfigsAndSecrets(daemon.client()).list("/configs", new StackName("blog"));

      JsonNode list = assertInstanceOf(DockerApiResponse.Ok.class, response).body();
      assertEquals(10, list.size());
      assertEquals("{\"ID\":\"c1\",\"Spec\":{\"Name\":\"old\"}}", list.get(9).toString());
    }
  }

  @Test
  void sendsCompressedConfigUncompressed(@TempDir Path directory) throws IOException {
    byte[] content = "panel ".repeat(10_000).getBytes(StandardCharsets.UTF_8);
    SortedMap<ContentHashedName, SwarmConfigOrSecret> configs = new TreeMap<>();
    configs.put(
        new ContentHashedName("big"),
        SwarmConfigOrSecret.of(content, new TreeMap<>(), Optional.empty()));
    try (FakeDockerDaemon daemon = new FakeDockerDaemon(directory.resolve("docker.sock"))) {
      daemon.stub("POST /configs/create", 201, "{}");

      new StackConfigsAndSecrets(daemon.client())
          .create(new StackName("blog"), new RenderedStack("", configs, new TreeMap<>()));

      assertTrue(
          daemon
              .body("POST /configs/create")
              .contains(Base64.getEncoder().encodeToString(content)));
    }
  }
}
