package org.personalcontainers.agent.ingress;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.login.LoginRoute;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;
import org.personalcontainers.transport.http.RequestTarget;

/** Tests the proxy between a client and a fake daemon, over real sockets. */
class DockerSocketProxyTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String BLOG_TASKS_FILTER =
      "{\"service\":{\"s1blogweb0123456789abcdef\":true},\"desired-state\":{\"running\":true}}";

  @TempDir private Path directory;
  private volatile Duration now = Duration.ofHours(1);
  private FakeSwarmApi docker;
  private DockerProxyListener listener;
  private BoundedHttpClient traefik;

  @BeforeEach
  void open() throws IOException {
    docker = new FakeSwarmApi(directory.resolve("docker.sock"));
    Path socketDirectory = directory.resolve("ingress");
    listener = DockerProxyListener.open(socketDirectory, createProxy());
    traefik = BoundedHttpClient.unix(socketDirectory.resolve(DockerProxyListener.SOCKET_NAME));
  }

  @AfterEach
  void close() throws IOException {
    traefik.close();
    advance(Duration.ofHours(1));
    listener.close();
    docker.close();
  }

  private ClientResponse get(String path) throws IOException {
    return traefik.get(path, TIMEOUT);
  }

  private ClientResponse get(String path, String filters) throws IOException {
    return get(RequestTarget.of(path).with("filters", filters).toString());
  }

  private void assertResponse(String golden, ClientResponse response) throws IOException {
    assertEquals(200, response.status(), response.text());
    assertEquals("application/json", response.contentType());
    assertEquals(
        FakeSwarmApi.resource("expected/" + golden + ".json").strip(),
        JSON.readTree(response.body()).toPrettyString());
  }

  private DockerSocketProxy createProxy() {
    return new DockerSocketProxy(
        docker.source(this::now), this::now, FakeSwarmApi.TIMEOUT, () -> LoginRoute.PLACEHOLDER);
  }

  private Duration now() {
    return now;
  }

  private void advance(Duration time) {
    now = now.plus(time);
  }

  @Test
  void restrictsDirectoryAndSocketToOwner() throws IOException {
    Path socketDirectory = directory.resolve("ingress");
    assertEquals(
        "rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(socketDirectory)));
    Path socket = socketDirectory.resolve("docker.sock");
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(socket)));
  }

  @Test
  void restrictsAndReusesExistingDirectory() throws IOException {
    Path socketDirectory = directory.resolve("old");
    Files.createDirectory(socketDirectory);
    Files.setPosixFilePermissions(socketDirectory, PosixFilePermissions.fromString("rwxrwxrwx"));
    DockerProxyListener.open(socketDirectory, createProxy()).close();
    assertEquals(
        "rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(socketDirectory)));
  }

  @Test
  void rejectsSymlinkAsDirectory() throws IOException {
    Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
    Path socketDirectory = Files.createSymbolicLink(directory.resolve("link"), elsewhere);
    IOException error =
        assertThrows(
            IOException.class, () -> DockerProxyListener.open(socketDirectory, createProxy()));
    assertTrue(String.valueOf(error.getMessage()).contains("remove it"));
    assertArrayEquals(new String[0], elsewhere.toFile().list());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/v1.24", "/v1.44", "/v1.56"})
  void servesSameResponsesForEveryApiVersion(String version) throws IOException {
    assertEquals("OK", get(version + "/_ping").text());
    assertResponse("services", get(version + "/services"));
    assertResponse("networks", get(version + "/networks", "{\"scope\":{\"swarm\":true}}"));
    assertResponse("tasks", get(version + "/tasks", BLOG_TASKS_FILTER));
  }

  /** Below API version 1.29, Traefik would filter networks by driver and find fewer. */
  @Test
  void reportsOwnApiVersion() throws IOException {
    assertEquals("1.44", JSON.readTree(get("/version").body()).path("ApiVersion").asText());
    assertEquals(List.of(), docker.requests());
  }

  @Test
  void appliesFiltersInBothFormats() throws IOException {
    assertResponse("tasks", get("/tasks", "{\"service\":[\"s1blogweb0123456789abcdef\"]}"));
    assertEquals("[]", get("/tasks", "{\"service\":[\"s3planted0123456789abcdef\"]}").text());
    assertEquals("[]", get("/tasks", "{\"desired-state\":[\"shutdown\"]}").text());
    assertEquals("[]", get("/networks", "{\"scope\":[\"local\"]}").text());
    assertResponse("networks", get("/networks", "{\"driver\":[\"overlay\",\"macvlan\"]}"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"name\":[\"blog_web\"]}",
        "{\"service\":[]}",
        "{\"service\":{\"s1\":false}}",
        "{\"service\":{\"s1\":{}}}",
        "{\"service\":[[\"s1\"]]}",
        "{\"service\":\"s1\"}",
        "{\"service\":",
        "[]",
        "null",
        "[[[[[[[[[[[[[[[[[[["
      })
  void rejectsUnsupportedFilters(String filters) throws IOException {
    assertEquals(400, get("/tasks", filters).status());
    assertEquals(400, get("/services", filters.replace("service", "label")).status());
    assertEquals(400, get("/services?status=true").status());
    assertEquals(List.of(), docker.requests());
  }

  @ParameterizedTest
  @CsvSource({
    "GET, /, 404",
    "GET, /info, 404",
    "GET, /swarm, 404",
    "GET, /v1.44/swarm/unlockkey, 404",
    "GET, /secrets, 404",
    "GET, /configs, 404",
    "GET, /containers/json, 404",
    "GET, /events, 404",
    "GET, /nodes, 404",
    "GET, /nodes/node1, 404",
    "GET, /services/s1blogweb0123456789abcdef, 404",
    "GET, /tasks/t1blogweb, 404",
    "GET, /networks/n1proxy, 404",
    "GET, /v1.44/v1.44/services, 404",
    "GET, /v2/services, 404",
    "GET, /services/../swarm, 400",
    "GET, /services/, 400",
    "GET, //services, 400",
    "GET, /services%2F..%2Fswarm, 400",
    "GET, /nodes/%2e%2e, 400",
    "GET, /nodes/node1%2Fupdate, 400",
    "GET, /nodes/node1%00, 400",
    "POST, /services/create, 403",
    "POST, /services, 403",
    "POST, /v1.44/swarm/leave, 403",
    "PUT, /services, 403",
    "DELETE, /v1.44/services/s1blogweb0123456789abcdef, 403",
    "PATCH, /services, 405",
    "OPTIONS, /services, 405",
    "CONNECT, /services, 400"
  })
  void rejectsAllOtherRequests(String method, String path, int status) throws IOException {
    ClientResponse response = traefik.call(method, path, new byte[0], TIMEOUT);
    assertEquals(status, response.status(), response.text());
    assertTrue(docker.requests().stream().allMatch(request -> request.startsWith("GET ")));
  }

  @Test
  void rejectsRequestBody() throws IOException {
    assertEquals(413, traefik.call("POST", "/services/create", new byte[1], TIMEOUT).status());
  }

  /**
   * A whole provider pass costs one request per list, and further passes within a second cost none.
   */
  @ParameterizedTest
  @CsvSource({"running, 1000", "starting, 250"})
  void cachesSnapshotForLessTimeWhileATaskStarts(String state, int millis) throws IOException {
    docker.respondWith(
        "/tasks",
        200,
        FakeSwarmApi.resource("docker/tasks.json")
            .replaceAll("(\"State\": *\")\\w+", "$1" + state));
    for (int times = 0; times < 10; times++) {
      assertResponse("services", get("/services"));
      assertResponse("networks", get("/networks"));
      assertEquals(200, get("/tasks", BLOG_TASKS_FILTER).status());
      advance(Duration.ofMillis(millis / 10 - 1));
    }
    List<String> one = List.of("GET /services", "GET /networks", "GET /tasks");
    assertEquals(one, docker.requests());
    advance(Duration.ofMillis(10));
    assertResponse("services", get("/services"));
    assertEquals(
        List.of("GET /services", "GET /tasks"), docker.requests().stream().skip(3).toList());
  }

  @Test
  void delaysPassOfQuietSwarmUntilATaskChanges() throws Exception {
    pollQuietSwarm();
    int before = docker.requests().size();
    var pass = new FutureTask<>(() -> get("/services"));
    Thread.startVirtualThread(pass);
    assertThrows(TimeoutException.class, () -> pass.get(1, TimeUnit.SECONDS));

    docker.respondWith("/tasks", 200, "[]");
    advance(Duration.ofSeconds(1));

    assertResponse("services", pass.get(7, TimeUnit.SECONDS));
    assertEquals("[]", get("/tasks", BLOG_TASKS_FILTER).text());
    assertTrue(docker.requests().lastIndexOf("GET /networks") > before);
  }

  @Test
  void servesNewTraefikAtOnceInQuietSwarm() throws IOException {
    pollQuietSwarm();
    get("/_ping");
    assertResponse("services", traefik.get("/services", Duration.ofSeconds(7)));
  }

  private void pollQuietSwarm() throws IOException {
    docker.respondWith(
        "/tasks",
        200,
        FakeSwarmApi.resource("docker/tasks.json").replaceAll("(\"State\": *\")\\w+", "$1running"));
    get("/services");
    advance(Duration.ofMinutes(1));
    get("/services");
  }

  @ParameterizedTest
  @CsvSource({"/services, 503", "/services, 500", "/tasks, 500", "/networks, 404"})
  void returnsErrorInsteadOfEmptyListWhenDockerFails(String path, int status) throws IOException {
    docker.respondWith(path, status, FakeSwarmApi.NOT_A_MANAGER);
    for (String each : List.of("/services", "/tasks", "/networks")) {
      assertEquals(503, get(each).status(), each);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{}", "null", "[", "[{\"ID\":\"s1\"", "\"[]\"", "[1,}"})
  void rejectsMalformedDockerResponse(String json) throws IOException {
    docker.respondWith("/tasks", 200, json);
    assertEquals(503, get("/services").status());
  }

  /**
   * Traefik drops a service whose tasks it cannot list, so tasks are loaded together with services.
   */
  @Test
  void completesStartedPassWithoutDocker() throws IOException {
    assertResponse("services", get("/services"));
    docker.close();
    advance(Duration.ofSeconds(5));
    assertEquals(503, get("/services").status());
    assertResponse("tasks", get("/tasks", BLOG_TASKS_FILTER));
    advance(Duration.ofSeconds(5));
    assertEquals(503, get("/tasks", BLOG_TASKS_FILTER).status());
  }

  @ParameterizedTest
  @CsvSource({
    "preparing, 6, running",
    "starting, 119, running",
    "starting, 4, unavailable",
    "starting, 120, unavailable",
    "pending, 6, unavailable",
    "failed, 6, unavailable"
  })
  void routesToStartingTaskWhileSwarmHasNoLeader(String state, int seconds, String expected)
      throws IOException {
    replaceBlogTasks(state);
    loseLeader(Duration.ofSeconds(seconds));
    assertEquals(expected, pollBlogTask());
    assertTrue(Files.notExists(directory.resolve("ingress").resolve(CurrentRoutesMarker.NAME)));
  }

  @Test
  void doesNotRouteToStartingTaskBesideRunningOne() throws IOException {
    assertResponse("services", get("/services"));
    loseLeader(Duration.ofSeconds(6));
    assertEquals("unavailable", pollBlogTask());
  }

  /** Some apps fail their health check until their setup page is closed. */
  @Test
  void doesNotRouteToServiceThatHasNeverRun() throws IOException {
    reportBlogTasks("starting");
    assertEquals("starting", pollBlogTask());
    loseLeader(Duration.ofSeconds(6));
    assertEquals("unavailable", pollBlogTask());
  }

  @ParameterizedTest
  @CsvSource({"failed, 1, failed", "starting, 28, running", "starting, 29, starting"})
  void keepsUnconfirmedRouteWhileNodeReportsToNewLeader(String state, int seconds, String expected)
      throws IOException {
    replaceBlogTasks("preparing");
    loseLeader(Duration.ofSeconds(6));
    pollBlogTask();

    docker.respondWith("/services", 200, FakeSwarmApi.resource("docker/services.json"));
    advance(Duration.ofSeconds(1));
    assertEquals("running", pollBlogTask());

    reportBlogTasks(state);
    advance(Duration.ofSeconds(seconds));
    assertEquals(expected, pollBlogTask());
  }

  private void replaceBlogTasks(String state) throws IOException {
    assertEquals("running", pollBlogTask());
    reportBlogTasks(state);
    advance(Duration.ofSeconds(1));
    assertEquals(state, pollBlogTask());
  }

  private void reportBlogTasks(String state) {
    String tasks = FakeSwarmApi.resource("docker/tasks.json");
    docker.respondWith("/tasks", 200, tasks.replaceAll("(\"State\": *\")\\w+", "$1" + state));
  }

  private void loseLeader(Duration time) {
    docker.respondWith("/services", 500, FakeSwarmApi.NOT_A_MANAGER);
    advance(time);
  }

  /** Runs a provider pass, and returns the state of the blog's first task. */
  private String pollBlogTask() throws IOException {
    return get("/services").status() == 503
        ? "unavailable"
        : JSON.readTree(get("/tasks", BLOG_TASKS_FILTER).body()).at("/0/Status/State").asText();
  }

  @Test
  void marksRoutesAsCurrentOnlyWhileDockerProvidesThem() throws IOException {
    Path marker = directory.resolve("ingress").resolve(CurrentRoutesMarker.NAME);
    get("/_ping");
    assertTrue(Files.notExists(marker));
    get("/services");
    assertTrue(Files.exists(marker));
    docker.close();
    advance(Duration.ofSeconds(5));
    get("/services");
    assertTrue(Files.notExists(marker));
  }

  /** Otherwise an agent restart at the wrong moment would remove Traefik's routes. */
  @Test
  @Timeout(60)
  void completesStartedPassBeforeShutdown() throws Exception {
    assertResponse("services", get("/services"));
    Thread closer = Thread.ofVirtual().start(this::closeListener);
    do {
      advance(Duration.ofMillis(1));
    } while (get("/services").status() != 503);
    assertResponse("tasks", get("/tasks", BLOG_TASKS_FILTER));
    advance(Duration.ofSeconds(1));
    closer.join();
    assertThrows(IOException.class, () -> get("/tasks", BLOG_TASKS_FILTER));
  }

  private void closeListener() {
    try {
      listener.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void omitsServicesThatDoNotFitIntoTheResponse() throws IOException {
    String service =
        service("\"traefik.enable\":\"true\",\"traefik.x\":\"" + "x".repeat(600_000) + "\"");
    docker.respondWith("/services", 200, "[" + service + "," + service + "]");
    assertEquals("[]", get("/services").text());
  }

  private static String service(String labels) {
    return "{\"ID\":\"s\",\"Spec\":{\"Labels\":{" + labels + "}}}";
  }

  /** The value is empty if the compose file uses an unset variable. */
  @ParameterizedTest
  @ValueSource(strings = {"", "false", "0", "yes", "tRUE"})
  void hidesServicesThatAreNotEnabled(String enable) throws IOException {
    docker.respondWith(
        "/services", 200, "[" + service("\"traefik.enable\":\"" + enable + "\"") + "]");
    assertEquals("[]", get("/services").text());
  }

  @Test
  void hidesMalformedServices() throws IOException {
    docker.respondWith(
        "/services", 200, "[1,null,[],{\"Spec\":{\"Labels\":{\"traefik.enable\":1}}}]");
    assertEquals("[]", get("/services").text());
  }
}
