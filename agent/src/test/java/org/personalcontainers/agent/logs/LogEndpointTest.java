package org.personalcontainers.agent.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.agent.logs.FakeLogApi.frame;
import static org.personalcontainers.agent.logs.FakeLogApi.line;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.logs.LogEndpoint.LogSourceResolver;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.workload.StackLogs;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;

/** Tests the log endpoint against a fake Docker daemon. */
@Timeout(60)
class LogEndpointTest {
  private static final Instant NOW = Instant.parse("2026-11-30T10:00:30Z");

  @TempDir Path directory;
  private FakeLogApi daemon;
  private LogEndpoint endpoint;

  @BeforeEach
  void open() throws IOException {
    daemon = new FakeLogApi(directory.resolve("docker.sock"));
    LogSourceResolver resolver =
        new LogSourceResolver(
            new DockerApiClient(
                directory.resolve("docker.sock"), Duration.ofMinutes(1), new ReentrantLock()));
    endpoint = new LogEndpoint(resolver, () -> NOW);
  }

  @AfterEach
  void close() throws IOException {
    daemon.close();
  }

  private ServerResponse get(String query) throws InterruptedException {
    TreeMap<String, String> parameters = new TreeMap<>();
    for (String pair : ("stack=blog&" + query).split("&", -1)) {
      parameters.put(pair.split("=", 2)[0], pair.split("=", 2)[1]);
    }
    return endpoint
        .route()
        .handle(
            new ServerRequest(
                "GET",
                "/v1/logs",
                parameters,
                new byte[0],
                new RemotePeer.LocalUser("root", "root")));
  }

  private StackLogs read(String query) throws InterruptedException {
    ServerResponse response = get(query);
    assertEquals(200, response.status(), new String(response.body(), StandardCharsets.UTF_8));
    return JsonCodec.large(StackLogs.class).read(response.body());
  }

  private static List<String> texts(StackLogs logs) {
    return logs.lines().stream()
        .map(line -> line.service() + "@" + line.node() + " " + line.text())
        .toList();
  }

  @Test
  void mergesServicesByTime() throws Exception {
    daemon.frames(
        "/services/blog_web/logs",
        frame(1, line("01.5", "n1", "t1", "started")),
        frame(2, line("04", "n1", "t1", "")),
        frame(1, line("02", "n9", "t2", "two  spaces ")));
    daemon.lines("/services/blog_db/logs", line("03", "n2", "t3", "from a tty\r"));
    StackLogs logs = read("services=web,db&tail=7");
    assertEquals(
        List.of("web@pi1 started", "web@n9 two  spaces ", "db@pi2 from a tty", "web@pi1 "),
        texts(logs));
    assertEquals(StackLogs.Stream.STDERR, logs.lines().getLast().stream());
    assertEquals(List.of(), logs.notices());
    assertEquals(
        Set.of("stdout=true", "stderr=true", "timestamps=true", "details=true", "tail=7"),
        lastQuery());
  }

  private Set<String> lastQuery() {
    return Set.of(daemon.requests().getLast().split("\\?", 2)[1].split("&", -1));
  }

  /** docker-java splits frames after 1024 bytes, also within a character. */
  @Test
  void keepsFrameBoundariesAndBoundsLongLines() throws Exception {
    String longText = "ä€".repeat(3_000);
    String exact = "x".repeat(1024 - line("03", "n1", "t1", "").length());
    daemon.frames(
        "/services/blog_web/logs",
        frame(1, line("01", "n1", "t1", longText)),
        frame(1, line("02", "n2", "t2", "no line break").strip()),
        frame(1, line("03", "n1", "t1", exact)),
        frame(2, line("04", "n1", "t1", "y".repeat(100_000))),
        frame(1, line("05", "n1", "t1", "last")));
    List<String> texts = texts(read("services=web"));
    assertEquals(
        List.of("web@pi1 " + longText, "web@pi2 no line break", "web@pi1 " + exact),
        texts.subList(0, 3));
    assertTrue(texts.get(3).length() < 64 * 1024);
    assertEquals(List.of("web@pi1 last"), texts.subList(4, texts.size()));
  }

  @Test
  void passesSinceToDocker() throws Exception {
    daemon.frames("/services/blog_web/logs");
    read("services=web&since=90");
    long since = NOW.getEpochSecond() - 90;
    assertTrue(
        lastQuery().containsAll(Set.of("tail=2000", "since=" + since + ".000000000")),
        lastQuery().toString());
  }

  /**
   * Lines that Docker repeats because of the clock skew margin are dropped. Lines that arrive
   * together can be split over two responses.
   */
  @Test
  void continuesAfterCursor() throws Exception {
    daemon.frames("/services/blog_web/logs", frame(1, line("28", "n1", "t1", "one")));
    StackLogs first = read("services=web");
    assertEquals(List.of("web@pi1 one"), texts(first));
    daemon.frames(
        "/services/blog_web/logs",
        frame(1, line("28", "n1", "t1", "one")),
        frame(1, line("27", "n2", "t2", "late, from a slower clock")),
        frame(1, line("29", "n1", "t1", "two")));
    List<String> more = new ArrayList<>();
    String next = first.next();
    while (more.size() < 2) {
      StackLogs batch = read("services=web&wait=20&after=" + next);
      more.addAll(texts(batch));
      next = batch.next();
    }
    assertEquals(List.of("web@pi2 late, from a slower clock", "web@pi1 two"), more);
    String path = daemon.requests().getLast();
    assertTrue(lastQuery().contains("follow=true"), path);
    assertTrue(path.contains("&since=" + NOW.minusSeconds(10).getEpochSecond()), path);
    assertEquals(List.of(), texts(read("services=web&wait=1&after=" + next)));
  }

  @Test
  void returnsLogsOfLastFailedTask() throws Exception {
    daemon.json(
        "/tasks",
        200,
        """
        [{"ID":"t1","Status":{"State":"failed","Timestamp":"2026-11-30T10:00:01.5Z"}},
         {"ID":"t2","Status":{"State":"failed","Timestamp":"2026-11-30T10:00:02Z"}},
         {"ID":"t3","Status":{"State":"running","Timestamp":"2026-11-30T10:00:03Z"}}]
        """);
    daemon.frames("/tasks/t2/logs", frame(2, line("02", "n1", "t2", "no database")));
    assertEquals(List.of("web@pi1 no database"), texts(read("services=web&failed=true")));
    daemon.json("/tasks", 200, "[]");
    assertEquals(List.of(), texts(read("services=web&failed=true")));
  }

  /** The lock is acquired just before the timeout. */
  @Test
  void countsLockWaitTowardTimeout() throws Exception {
    ReentrantLock largeResponseLock =
        new ReentrantLock() {
          @Override
          public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
            unit.sleep(time);
            return tryLock();
          }
        };
    daemon.json("/tasks", 200, "[]");
    LogSourceResolver resolver =
        new LogSourceResolver(
            new DockerApiClient(
                directory.resolve("docker.sock"), Duration.ofMillis(20), largeResponseLock));
    assertThrows(IOException.class, () -> resolver.lastFailedTask("blog_web"));
    assertEquals(List.of(), daemon.requests());
    assertFalse(largeResponseLock.isLocked());
  }

  @Test
  void reportsSwarmErrorsAsNotices() throws Exception {
    daemon.frames(
        "/services/blog_web/logs",
        frame(
            3,
            "Error grabbing logs: rpc error: code = Unknown desc = warning: incomplete log stream."
                + " some logs could not be retrieved for the following reasons: node n2 is not"
                + " available"));
    StackLogs logs = read("services=web,db");
    assertEquals(
        List.of("not found", "web: logs are incomplete: node pi2 is not available"),
        logs.notices());
  }

  @Test
  void failsOnNodeThatIsNotASwarmManager() throws Exception {
    daemon.json("/nodes", 503, "{\"message\":\"This node is not a swarm manager.\"}");
    ServerResponse response = get("services=web");
    assertEquals(503, response.status());
    assertEquals(
        "This node is not a swarm manager.",
        JsonCodec.of(ApiError.class).read(response.body()).message());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "services=",
        "services=../x",
        "services=web&tail=-1",
        "services=web&since=x",
        "services=web&after=1",
        "services=web&after=1.2_t",
        "services=web&after=99999999999999999.2"
      })
  void rejectsInvalidParameters(String query) throws Exception {
    assertEquals(400, get(query).status());
    assertEquals(List.of(), daemon.requests());
  }
}
