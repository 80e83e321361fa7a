package org.personalcontainers.agent.docker.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.github.dockerjava.api.DockerClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.registry.DockerRegistryApi;
import org.personalcontainers.agent.docker.stack.StackOperations.ImageDigestResolver;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.real.ServiceContainers;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.ClientResponse;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.testcontainers.containers.wait.strategy.Wait;

/** Resolves tags through a real Docker Engine against a real registry. */
@Tag("smoke")
@RealNodes(0)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RealRegistryTest {
  private static final int PORT = 5000;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @TempDir private Path directory;

  /** Docker allows a registry without TLS only on a loopback address. */
  private String registry;

  @BeforeAll
  void pushImage(RealLab lab) throws InterruptedException {
    ServiceContainers.Service container = ServiceContainers.create(lab, "registry");
    container.withExposedPorts(PORT).waitingFor(Wait.forHttp("/v2/")).start();
    registry = "127.0.0.1:" + container.getMappedPort(PORT);
    DockerClient docker = container.getDockerClient();
    String repository = registry + "/blog";
    docker.tagImageCmd(container.getDockerImageName(), repository, "1").exec();
    docker.pushImageCmd(repository).withTag("1").start().awaitCompletion();
    docker.removeImageCmd(repository + ":1").exec();
  }

  @Test
  void pinsTagToTheDigestInTheRegistry() throws Exception {
    String image = registry + "/blog:1";
    assertEquals(compose(image + "@" + digestOf("blog", "1")), pin(image));
  }

  @Test
  void keepsTagThatTheRegistryDoesNotHave() throws IOException {
    String image = registry + "/blog:2";
    assertEquals(compose(image), pin(image));
  }

  private static String compose(String image) {
    return "services:\n  web:\n    image: \"" + image + "\"\n";
  }

  private String pin(String image) throws IOException {
    Path socket = directory.resolve("docker.sock");
    try (BoundedHttpServer _ =
        BoundedHttpServer.unix(
            socket,
            PosixFilePermissions.fromString("rw-------"),
            ServerLimits.forDaemon(),
            RealRegistryTest::forwardWithoutVersion)) {
      DockerApiClient api = new DockerApiClient(socket, TIMEOUT);
      RenderedStack stack = new RenderedStack(compose(image), new TreeMap<>(), new TreeMap<>());
      return new ImageDigestResolver(new DockerRegistryApi(api), System::nanoTime)
          .pin(List.of(), stack, List.of())
          .compose();
    }
  }

  /** The lab's host can have an engine that is older than the API version of the agent. */
  private static ServerResponse forwardWithoutVersion(ServerRequest request) {
    try (BoundedHttpClient engine = BoundedHttpClient.unix(ServiceContainers.engineSocket())) {
      ClientResponse response = engine.get(request.path().replaceFirst("^/v[0-9.]+", ""), TIMEOUT);
      return ServerResponse.json(response.status(), response.body());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String digestOf(String name, String tag) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(
                URI.create("http://%s/v2/%s/manifests/%s".formatted(registry, name, tag)))
            .header("Accept", "application/vnd.docker.distribution.manifest.v2+json")
            .header("Accept", "application/vnd.oci.image.manifest.v1+json")
            .build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client
          .send(request, HttpResponse.BodyHandlers.discarding())
          .headers()
          .firstValue("Docker-Content-Digest")
          .orElseThrow();
    }
  }
}
