package org.personalcontainers.agent.docker.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.agent.docker.registry.DockerRegistryApi;
import org.personalcontainers.agent.docker.stack.StackOperations.ImageDigestResolver;
import org.personalcontainers.core.compose.rendered.RenderedStack;

/** Tests that a stack's containers use the same image, wherever and whenever they start. */
class ImageDigestResolverTest extends StackDaemonFixture {
  private static final String REGISTRY_QUERY = "GET /distribution/blog:1/json";
  private static final String OTHER = "6".repeat(64);
  private static final String OLD = "blog:1@sha256:" + "0".repeat(64);
  private static final String NEW = "blog:1@sha256:" + "1".repeat(64);

  private long now;
  private ImageDigestResolver resolver;

  @BeforeEach
  void createResolver() {
    resolver = new ImageDigestResolver(new DockerRegistryApi(daemon.client()), () -> now);
  }

  private static String compose(String image, String content) {
    return """
    services:
      web:
        image: "%s"
        deploy:
          labels:
            org.personalcontainers.content: "%s"
    """
        .formatted(image, content);
  }

  private void stubRegistry(String image) {
    String digest = image.replaceFirst(".*@", "");
    daemon.stub(REGISTRY_QUERY, 200, "{\"Descriptor\":{\"digest\":\"" + digest + "\"}}");
  }

  /** Returns a service that runs the given image and has the content label {@link #CONTENT}. */
  private static List<StackServiceJson> runningWith(String image) throws JsonProcessingException {
    String service = service(2, NO_UPDATE).replace("\"Image\":\"blog:1\"", quoted(image));
    return parseServices(service);
  }

  private static List<StackServiceJson> parseServices(String service)
      throws JsonProcessingException {
    return StackServiceJson.parseAll(new ObjectMapper().readTree("[" + service + "]"));
  }

  private static String quoted(String image) {
    return "\"Image\":\"" + image + "\"";
  }

  private void assertDeployed(
      String expected, String image, String content, List<StackServiceJson> running) {
    RenderedStack stack =
        new RenderedStack(compose(image, content), new TreeMap<>(), new TreeMap<>());
    assertEquals(compose(expected, content), resolver.pin(running, stack, List.of()).compose());
  }

  @Test
  void resolvesTagAtDeployTime() {
    stubRegistry(NEW);
    assertDeployed(NEW, "blog:1", CONTENT, List.of());
  }

  @Test
  void keepsTagUnknownToRegistry() {
    assertDeployed("blog:1", "blog:1", CONTENT, List.of());
  }

  @Test
  void keepsTheDigestOfTheFile() {
    stubRegistry(NEW);
    assertDeployed(OLD, OLD, CONTENT, List.of());
  }

  @Test
  void movedTagDoesNotReplaceContainers() throws Exception {
    stubRegistry(NEW);
    assertDeployed(OLD, "blog:1", CONTENT, runningWith(OLD));
    assertDeployed(OLD, "blog:1", OTHER, runningWith(OLD));
    assertDeployed("blog:1", "blog:1", OTHER, runningWith("blog:1"));
    assertEquals(List.of(), daemon.requests());
  }

  @Test
  void resolvesChangedTag() throws Exception {
    stubRegistry(NEW);
    assertDeployed(NEW, "blog:1", OTHER, runningWith("blog:10@sha256:" + "0".repeat(64)));
  }

  /** For example, a worker that is added weeks after its server. */
  @Test
  void servicesWithSameTagShareDigest() throws Exception {
    stubRegistry(NEW);
    String server = service(2, NO_UPDATE).replace("\"Image\":\"blog:1\"", quoted(OLD));
    List<StackServiceJson> running = parseServices(server.replace("blog_web", "blog_server"));
    assertDeployed(OLD, "blog:1", OTHER, running);
    assertEquals(List.of(), daemon.requests());
  }

  @Test
  void keepsManuallySetImageUntilServiceChanges() throws Exception {
    stubRegistry(NEW);
    assertDeployed("blog:2", "blog:1", CONTENT, runningWith("blog:2"));
    assertDeployed(NEW, "blog:1", OTHER, runningWith("blog:2"));
  }

  @Test
  void rollbackUsesPreviousDigest() throws Exception {
    String previousSpec =
        """
        "PreviousSpec":{"Labels":{"org.personalcontainers.content":"%s"},
          "TaskTemplate":{"ContainerSpec":{%s}}},"ServiceStatus":
        """
            .formatted(OTHER, quoted(OLD));
    String service = service(2, NO_UPDATE).replace("\"Image\":\"blog:1\"", quoted(NEW));
    assertDeployed(
        OLD, "blog:1", OTHER, parseServices(service.replace("\"ServiceStatus\":", previousSpec)));
  }

  @Test
  void cachesDigestForOneHour() {
    stubRegistry(NEW);
    for (int hours = 0; hours < 2; hours++) {
      assertDeployed(NEW, "blog:1", CONTENT, List.of());
      assertDeployed(NEW, "blog:1", CONTENT, List.of());
      assertEquals(hours + 1, daemon.requests().size());
      now += Duration.ofHours(1).toNanos();
    }
    resolver.clearCache();
    stubRegistry(OLD);
    assertDeployed(OLD, "blog:1", CONTENT, List.of());
  }
}
