package org.personalcontainers.agent.docker.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.compose.ServiceHashLabel;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.image.RegistryCredential;
import org.personalcontainers.core.image.RegistryHost;
import org.personalcontainers.core.image.RegistryRequest;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.StackName;

/** Tests how registry credentials reach swarm, and the errors of failed pulls. */
class RegistryCredentialsTest extends StackDaemonFixture {
  private static final RegistryCredential HUB =
      new RegistryCredential(RegistryHost.DOCKER_HUB, "anna", "hunter2", "login-1");
  private static final String INSPECT = "GET /distribution/blog:1/json";
  private static final String UPDATE = "POST /services/id-blog_web/update?version=41";
  private static final String NO_IMAGE = "\"State\":\"rejected\",\"Err\":\"No such image: blog:1\"";

  private final List<String> configs = new ArrayList<>();
  private List<String> arguments = List.of();
  private String compose = "";

  private void deploy(String image, String running, RegistryCredential... credentials)
      throws IOException {
    String filter = "?filters=" + encoded("{\"label\":[\"com.docker.stack.namespace=blog\"]}");
    daemon
        .stub("GET /services" + filter, 200, "[" + running + "]")
        .stub("GET /configs" + filter, 200, "[]")
        .stub("GET /secrets" + filter, 200, "[]");
    Path run = Files.createDirectories(directory.resolve("run"));
    RenderedStack stack =
        new RenderedStack(
            "services: {web: {image: '" + image + "'}}", new TreeMap<>(), new TreeMap<>());
    assertEquals(
        new DaemonResult.Done(),
        operations(daemon, run, this::record, Duration.ZERO)
            .deploy(new StackName("blog"), stack, List.of(credentials), Set.of()));
    try (Stream<Path> left = Files.list(run)) {
      assertEquals(List.of(), left.toList());
    }
  }

  private CommandRunner.Result record(Duration timeout, List<String> argv, String input) {
    arguments = argv;
    compose = input;
    try {
      for (String argument : argv) {
        if (argument.startsWith("DOCKER_CONFIG=") && argv.contains("--with-registry-auth")) {
          configs.add(Files.readString(Path.of(argument.split("=", 2)[1], "config.json")));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new CommandRunner.Exited(0, "", "");
  }

  private static String withLogin(String service) {
    return service.replace(
        "\"Labels\":{", "\"Labels\":{\"" + ServiceCredentials.LABEL + "\":\"login-1\",");
  }

  @Test
  void passesCredentialInTemporaryConfigOnly() throws IOException {
    deploy("blog:2", "", HUB);
    assertEquals(
        List.of("{\"auths\":{\"https://index.docker.io/v1/\":{\"auth\":\"YW5uYTpodW50ZXIy\"}}}"),
        configs);
    assertTrue(compose.contains(ServiceCredentials.LABEL + ": login-1"), compose);
    assertFalse((arguments + compose).matches("(?s).*(hunter2|YW5uYT).*"));
    assertTrue(daemon.registryAuth("GET /distribution/blog:2/json").contains("hunter2"));
  }

  @Test
  void replacesStoredCredentialWhenImageMovesToAnotherRegistry() throws IOException {
    deploy("example.org/blog:2", withLogin(service(2, NO_UPDATE)), HUB);
    deploy("example.org/blog:2", withLogin(service(2, NO_UPDATE)));
    assertEquals(Collections.nCopies(2, "{\"auths\":{\"example.org\":{}}}"), configs);
    assertEquals("", daemon.registryAuth("GET /distribution/example.org/blog:2/json"));
  }

  private boolean applyUpdates(String service, RegistryCredential... credentials) {
    daemon
        .stub(
            "GET /services?filters=" + encoded("{\"label\":[\"" + ServiceHashLabel.NAME + "\"]}"),
            200,
            "[" + service + "]")
        .stub("GET /services/id-blog_web", 200, service)
        .stub(UPDATE, 200, "{}");
    assertEquals(
        new RegistryResponse.Done(),
        docker.execute(new RegistryRequest.ApplyCredentials(List.of(credentials))));
    return daemon.requests().contains(UPDATE);
  }

  @Test
  void loginUpdatesExistingServiceOnce() {
    assertFalse(applyUpdates(withLogin(service(2, NO_UPDATE)), HUB));
    assertTrue(applyUpdates(service(2, NO_UPDATE), HUB));
    assertTrue(daemon.body(UPDATE).contains("login-1"));
    assertTrue(daemon.registryAuth(UPDATE).contains("hunter2"));
  }

  @Test
  void logoutRemovesCredentialFromService() {
    assertTrue(applyUpdates(withLogin(service(2, NO_UPDATE))));
    assertFalse(daemon.body(UPDATE).contains("login-1"));
    assertEquals("{}", daemon.registryAuth(UPDATE));
  }

  @Test
  void skipsUpdatingServiceAndCompletedJob() {
    assertFalse(applyUpdates(service(2, "{\"State\":\"updating\"}"), HUB));
    stubTasks(task("blog:1", "2026-11-29T10:00:07Z", "\"State\":\"complete\""));
    assertFalse(applyUpdates(service("blog_web", JOB, 0, 0, 1, NO_UPDATE), HUB));
  }

  private String errorAfterInspection(String taskStatus) {
    docker.execute(new RegistryRequest.Inspect(new ImageReference("blog:1"), Optional.empty()));
    return taskError(NO_UPDATE, task("blog:1", "2026-11-29T10:00:07Z", taskStatus)).orElseThrow();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          500 | Head \\"http://r/v2/blog/manifests/1\\": no basic auth credentials | authentication is required
          403 | denied: requested access to the resource is denied | pcctl registry login docker.io
          404 | manifest unknown: manifest unknown | the tag or digest does not exist
          500 | Get \\"https://r/v2/\\": dial tcp: lookup r: no such host | network error
          500 | Get \\"https://r/v2/\\": tls: failed to verify certificate: x509: unknown | /etc/docker/certs.d/
          429 | toomanyrequests: You have reached your pull rate limit | rate limit
          """)
  void pullErrorNamesItsCause(int status, String message, String expected) {
    daemon.stub(INSPECT, status, "{\"message\":\"" + message + "\"}");
    String error = errorAfterInspection(NO_IMAGE);
    assertTrue(error.startsWith("cannot pull image blog:1 (on pi2): "), error);
    assertTrue(error.contains(expected), error);
  }

  @Test
  void explainsAuthenticationErrorsOfDocker29() {
    daemon.stub(INSPECT, 401, "{\"message\":\"unauthorized: authentication required\"}");
    for (String prefix : List.of("error from registry", "unauthorized")) {
      String error = errorAfterInspection(NO_IMAGE.replace("No such image", prefix));
      assertTrue(error.contains("pcctl registry login docker.io"), error);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pull access denied for blog, repository does not exist or may require 'docker login'",
        "failed to resolve reference \\\"docker.io/library/blog:1\\\": docker.io/library/blog:1: not found",
        "no matching manifest for linux/arm64/v8 in the manifest list entries",
        "manifest for blog:1 not found: manifest unknown: manifest unknown",
        "repository blog not found: name unknown",
        "Get \\\"https://registry-1.docker.io/v2/\\\": context deadline exceeded"
      })
  void explainsPullErrorsThatSwarmPassesOn(String pullError) {
    daemon.stub(INSPECT, 401, "{\"message\":\"unauthorized: authentication required\"}");
    String error = errorAfterInspection(NO_IMAGE.replace("No such image: blog:1", pullError));
    assertTrue(error.startsWith("cannot pull image blog:1 (on pi2): "), error);
    assertTrue(error.contains("pcctl registry login docker.io"), error);
  }

  @Test
  void namesWrongArchitectureOnlyIfNodeCannotRunImage() {
    String manifest = "{\"Platforms\":[{\"os\":\"linux\",\"architecture\":\"%s\"}]}";
    String exited = "\"State\":\"failed\",\"Err\":\"task: non-zero exit (1)\"";
    daemon.stub(INSPECT, 200, manifest.formatted("amd64"));
    for (String status : List.of(NO_IMAGE, exited)) {
      String error = errorAfterInspection(status);
      assertTrue(
          error.contains("the image is for linux/amd64, but the node is linux/arm64"), error);
    }
    daemon.stub(INSPECT, 200, manifest.formatted("arm64"));
    assertEquals("exited with code 1 (on pi2)", errorAfterInspection(exited));
  }
}
