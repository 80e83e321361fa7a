package org.personalcontainers.agent.ingress;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.SocketException;
import java.net.URLEncoder;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.compose.ingress.TraefikLabels;
import org.personalcontainers.core.login.LoginRoute;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.RevokedKeys;
import org.personalcontainers.transport.identity.TlsIdentity;

/**
 * The fake daemon returns the marker "planted" wherever Docker can return sensitive data. No
 * request may make the proxy return it.
 */
class DockerSocketProxyLeakTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String MARKER = "planted";

  /** Matches no field's format, but could still link a task to its service. */
  private static final TextNode MARKER_NODE = TextNode.valueOf("planted, everywhere");

  private static final List<String> KINDS = List.of("services", "networks", "tasks");
  private static final List<String> METHODS =
      List.of(
          "GET", "HEAD", "POST", "PUT", "DELETE", "PATCH", "OPTIONS", "TRACE", "CONNECT", "get");

  private static final List<String> PATHS =
      List.of(
          "/",
          "/_ping",
          "/version",
          "/info",
          "/swarm",
          "/swarm/unlockkey",
          "/services",
          "/services?status=true",
          "/services?insertDefaults=true",
          "/services/s1blogweb0123456789abcdef",
          "/services/s3planted0123456789abcdef",
          "/services/blog_web/logs?stdout=1",
          "/tasks",
          "/tasks/t1blogweb",
          "/tasks/t1blogweb/logs?stdout=1",
          "/networks",
          "/networks/n1proxy?verbose=true",
          "/networks/n9planted",
          "/nodes",
          "/nodes/node1",
          "/nodes/node2",
          "/nodes/node3",
          "/nodes/self",
          "/nodes/",
          "/nodes/node1/update",
          "/secrets",
          "/configs",
          "/configs/plantedconfig",
          "/containers/json?all=1",
          "/containers/plantedcontainer/json",
          "/containers/plantedcontainer/exec",
          "/images/json",
          "/volumes",
          "/plugins",
          "/events",
          "/system/df",
          "/auth",
          "/session",
          "/grpc",
          "/distribution/planted/json",
          "http://docker/services",
          "*");

  private static final List<String> QUERIES =
      List.of(
          "{}",
          "{\"service\":{\"s1blogweb0123456789abcdef\":true},\"desired-state\":{\"running\":true}}",
          "{\"service\":{\"s3planted0123456789abcdef\":true}}",
          "{\"service\":{\"planted, everywhere\":true}}",
          "{\"service\":[\"\"]}",
          "{\"label\":[\"backup.password\"]}",
          "{\"scope\":{\"local\":true}}",
          "{\"scope\":{\"swarm\":true}}",
          "{\"driver\":[\"bridge\"]}",
          "[",
          "x".repeat(5_000),
          "x".repeat(100_000));

  @TempDir private Path directory;
  private Path socket;
  private FakeSwarmApi docker;
  private DockerProxyListener listener;

  @BeforeEach
  void open() throws IOException {
    docker = new FakeSwarmApi(directory.resolve("docker.sock"));
    Path socketDirectory = directory.resolve("ingress");
    listener =
        DockerProxyListener.open(
            socketDirectory,
            DockerSocketProxy.forDaemon(
                directory.resolve("docker.sock"),
                new ReentrantLock(),
                DockerSocketProxyLeakTest::selfSignedTls,
                () -> RevokedKeys.NONE,
                () -> LoginRoute.PLACEHOLDER,
                FakeSwarmApi.TIMEOUT));
    socket = socketDirectory.resolve(DockerProxyListener.SOCKET_NAME);
  }

  /** The identity of a node that has not joined a cluster. */
  private static ClusterTls selfSignedTls() {
    return ClusterTls.of(TlsIdentity.selfSigned("pi1"));
  }

  @AfterEach
  void close() throws IOException {
    listener.close();
    docker.close();
  }

  /** Returns the raw response, including headers. */
  private String send(String method, String target) throws IOException {
    String request = method + " " + target + " HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n";
    // The server releases a connection after the client has seen it close. On a busy machine,
    // consecutive requests would otherwise reach the connection limit.
    while (listener.connections() > 0) {
      LockSupport.parkNanos(100_000);
    }
    try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
      ByteBuffer bytes = ByteBuffer.wrap(request.getBytes(UTF_8));
      while (bytes.hasRemaining()) {
        channel.write(bytes);
      }
      ByteArrayOutputStream response = new ByteArrayOutputStream();
      try {
        Channels.newInputStream(channel).transferTo(response);
      } catch (SocketException e) {
        // The server responds to an oversized request without reading the rest, and then resets.
      }
      return response.toString(UTF_8);
    }
  }

  private void assertNoLeak(String method, String target) throws IOException {
    String response = send(method, target);
    assertTrue(response.startsWith("HTTP/1.1 "), method + " " + target);
    assertFalse(
        response.toLowerCase(Locale.ROOT).contains(MARKER),
        method + " " + target + ": " + response);
  }

  private void assertNoRequestLeaks() throws IOException {
    for (String method : METHODS) {
      for (String path : PATHS) {
        assertNoLeak(method, path);
        assertNoLeak(method, "/v1.44" + path);
      }
    }
    for (String path : malformedPaths()) {
      assertNoLeak("GET", path);
    }
  }

  private static List<String> malformedPaths() {
    List<String> paths = new ArrayList<>();
    for (String kind : KINDS) {
      paths.add("/" + kind + "%2F..%2Fswarm");
      paths.add("/" + kind + "/..%2Fswarm");
      paths.add("/" + kind + "/%2e%2e/swarm");
      paths.add("/" + kind + "/../swarm");
      paths.add("//" + kind);
      paths.add("/" + kind + "?planted");
      paths.add("/" + kind + "%00");
      paths.add("/" + kind + "#planted");
      paths.add("/v1.9999/" + kind);
      paths.add("/" + kind + "?a=1&".repeat(100));
      for (String query : QUERIES) {
        paths.add(listPath(kind) + "?filters=" + URLEncoder.encode(query, UTF_8));
        paths.add(listPath(kind) + "?filters=" + query.replace("planted", ""));
      }
    }
    return paths;
  }

  private static String listPath(String kind) {
    return "/v1.44/" + kind;
  }

  @Test
  void leaksNoSensitiveFields() throws IOException {
    assertNoRequestLeaks();
    assertTrue(send("GET", "/services").contains("blog.example.org"));
    assertTrue(send("GET", "/tasks").contains("10.0.1.6/24"));
  }

  /** Also covers fields that contain nothing sensitive today. */
  @Test
  void leaksNoMalformedValueFromAnyField() throws IOException {
    for (String kind : KINDS) {
      JsonNode marked =
          plantMarker(JSON.readTree(FakeSwarmApi.resource("docker/" + kind + ".json")));
      docker.respondWith("/" + kind, 200, marked.toString());
    }
    assertNoRequestLeaks();
    assertTrue(send("GET", "/services").contains("\"traefik.enable\":\"true\""));
  }

  /**
   * Replaces every value with the marker, keeps only Traefik's enable label, and adds the marker to
   * every object and array.
   */
  private static JsonNode plantMarker(JsonNode node) {
    if (node instanceof ArrayNode array) {
      for (int at = 0; at < array.size(); at++) {
        array.set(at, plantMarker(array.get(at)));
      }
      return array.add(MARKER_NODE);
    }
    if (node instanceof ObjectNode object) {
      boolean labels = object.has(TraefikLabels.ENABLE);
      object.properties().forEach(field -> field.setValue(plantMarker(field.getValue())));
      if (labels) {
        object.put(TraefikLabels.ENABLE, "true");
        object.remove(List.of("com.docker.stack.namespace"));
        object.properties().removeIf(label -> isOtherTraefikLabel(label.getKey()));
      }
      return object.set("Planted", MARKER_NODE);
    }
    return MARKER_NODE;
  }

  private static boolean isOtherTraefikLabel(String label) {
    return label.startsWith("traefik.") && !label.equals(TraefikLabels.ENABLE);
  }

  @Test
  void leaksNoDockerErrorMessage() throws IOException {
    for (String kind : KINDS) {
      docker.respondWith("/" + kind, 503, FakeSwarmApi.NOT_A_MANAGER);
    }
    assertNoRequestLeaks();
    assertTrue(send("GET", "/services").startsWith("HTTP/1.1 503 "));
  }
}
