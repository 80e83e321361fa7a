package org.personalcontainers.agent.docker.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.image.RegistryCredential;
import org.personalcontainers.core.image.RegistryHost;
import org.personalcontainers.core.image.RegistryRequest;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.image.RegistryResponse.Cause;
import org.personalcontainers.core.image.UpdatePolicy;

/** Tests the client against a registry with token authentication, like Docker Hub. */
class RegistryClientTest {
  private static final String DIGEST = "sha256:" + "a".repeat(64);

  private final List<String> requests = new CopyOnWriteArrayList<>();
  private HttpServer server;
  private String host;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::handle);
    server.start();
    host = "127.0.0.1:" + server.getAddress().getPort();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private void handle(HttpExchange exchange) throws IOException {
    String uri = exchange.getRequestURI().toString();
    String authorization = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
    requests.add(exchange.getRequestMethod() + " " + uri + " " + authorization);
    var headers = exchange.getResponseHeaders();
    if (uri.equals("/token?service=lab&scope=repository:blog:pull")) {
      respond(
          exchange, authorization.equals("Basic Y2k6c2VjcmV0") ? 200 : 401, "{\"token\":\"T\"}");
    } else if (uri.equals("/mirror") || uri.equals("/v2/blog/manifests/1.0.2")) {
      headers.add("Docker-Content-Digest", DIGEST);
      respond(exchange, 200, "");
    } else if (!authorization.equals("Bearer T")) {
      headers.add("WWW-Authenticate", "Bearer realm=\"http://" + host + "/token\",service=\"lab\"");
      respond(exchange, 401, "");
    } else if (uri.endsWith("n=1000")) {
      headers.add("Link", "</v2/blog/tags/list?last=1.0.1>; rel=\"next\"");
      respond(exchange, 200, "{\"name\":\"1.0.9\",\"tags\":[\"1.0.0\",\"1.0.1\"]}");
    } else if (uri.endsWith("last=1.0.1")) {
      respond(exchange, 200, "{\"tags\":[\"1.0.2\",\"1.1.0\"]}");
    } else if (uri.endsWith("/moved")) {
      headers.add("Location", "http://" + host.replace("127.0.0.1", "localhost") + "/mirror");
      respond(exchange, 307, "");
    } else {
      respond(exchange, 404, "");
    }
  }

  private static void respond(HttpExchange exchange, int status, String body) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(status, body.isEmpty() ? -1 : body.length());
      exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
    }
  }

  private RegistryResponse find(String tag, String password) {
    var login = new RegistryCredential(new RegistryHost(host), "ci", password, "1");
    var request =
        new RegistryRequest.FindLatest(
            new ImageReference(host + "/blog:" + tag), UpdatePolicy.PATCH, Optional.of(login));
    return RegistryClient.withTimeout(
        request.credential(),
        Duration.ofSeconds(22),
        () ->
            new RegistryClient(request.image(), request.credential(), "http", Optional.empty())
                .latest(request.policy()));
  }

  @Test
  void readsAllPagesAndDownloadsNoManifest() {
    assertEquals(
        new RegistryResponse.Latest(new ImageReference(host + "/blog:1.0.2@" + DIGEST)),
        find("1.0.0", "secret"));
    assertEquals(
        List.of("HEAD /v2/blog/manifests/1.0.2 Bearer T"),
        requests.stream().filter(request -> request.contains("manifests")).toList());
  }

  @Test
  void sendsNoCredentialsAfterRedirectToAnotherHost() {
    assertInstanceOf(RegistryResponse.Latest.class, find("moved", "secret"));
    assertEquals("HEAD /mirror null", requests.getLast());
  }

  @Test
  void reportsCauseOfFailure() {
    assertEquals(
        new RegistryResponse.Failed(Cause.LOGIN_REJECTED, "status 401"), find("latest", "wrong"));
    assertEquals(
        new RegistryResponse.Failed(Cause.NOT_FOUND, "status 404"), find("latest", "secret"));
  }

  @Test
  void usesPlainHttpOnlyForInsecureRegistries() throws IOException {
    JsonNode config =
        DockerApiClient.JSON.readTree(
            """
            {"InsecureRegistryCIDRs": ["::1/128", "127.0.0.0/8"],
             "IndexConfigs": {"192.0.2.1:5000": {"Secure": false}, "docker.io": {"Secure": true}}}
            """);
    for (String registry : List.of("127.0.0.1:5000", "192.0.2.1:5000")) {
      assertTrue(RegistryClient.isInsecure(new RegistryHost(registry), config), registry);
    }
    for (String registry : List.of("docker.io", "192.0.2.1:5001")) {
      assertFalse(RegistryClient.isInsecure(new RegistryHost(registry), config), registry);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {307, 401})
  void followsNoRedirectOrRealmFromRemoteRegistryToLoopback(int status) throws IOException {
    Optional<InetAddress> address =
        NetworkInterface.networkInterfaces()
            .flatMap(NetworkInterface::inetAddresses)
            .filter(ip -> ip instanceof Inet4Address)
            .filter(ip -> !ip.isLoopbackAddress() && !ip.isLinkLocalAddress())
            .findFirst();
    Assumptions.assumeTrue(address.isPresent(), "the machine has no routable address");
    HttpServer remote = HttpServer.create(new InetSocketAddress(address.orElseThrow(), 0), 0);
    remote.createContext(
        "/",
        exchange -> {
          String target = "http://" + host + "/mirror";
          exchange.getResponseHeaders().add("Location", target);
          exchange.getResponseHeaders().add("WWW-Authenticate", "Bearer realm=\"" + target + "\"");
          respond(exchange, status, "");
        });
    remote.start();
    try {
      String registry =
          address.orElseThrow().getHostAddress() + ":" + remote.getAddress().getPort();
      var request =
          new RegistryRequest.FindLatest(
              new ImageReference(registry + "/blog:latest"), UpdatePolicy.PATCH, Optional.empty());

      RegistryResponse response =
          RegistryClient.withTimeout(
              request.credential(),
              Duration.ofSeconds(22),
              () ->
                  new RegistryClient(
                          request.image(), request.credential(), "http", Optional.empty())
                      .latest(request.policy()));

      assertInstanceOf(RegistryResponse.Failed.class, response);
      assertEquals(List.of(), requests);
    } finally {
      remote.stop(0);
    }
  }
}
