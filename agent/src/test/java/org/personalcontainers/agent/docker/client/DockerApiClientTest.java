package org.personalcontainers.agent.docker.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.personalcontainers.agent.docker.FakeDockerDaemon;
import org.personalcontainers.core.port.DaemonResult;

/** Tests complete, malformed and missing responses, and how each is classified. */
class DockerApiClientTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @TempDir Path directory;
  private FakeDockerDaemon daemon;
  private DockerApiClient api;

  @BeforeEach
  void setUp() throws IOException {
    daemon = new FakeDockerDaemon(directory.resolve("docker.sock"));
    api = new DockerApiClient(directory.resolve("docker.sock"), TIMEOUT);
  }

  @AfterEach
  void tearDown() throws IOException {
    daemon.close();
  }

  @Test
  void joinsChunkedResponse() {
    daemon.stubRaw(
        "GET /nodes",
        """
        HTTP/1.1 200 OK\r
        transfer-encoding: chunked\r
        \r
        4\r
        [1,2\r
        3;x=y\r
        ,3]\r
        0\r
        \r
        """);
    DockerApiResponse.Ok response = assertInstanceOf(DockerApiResponse.Ok.class, api.get("/nodes"));
    assertEquals("[1,2,3]", response.body().toString());
  }

  @Test
  void readsUntilCloseWithoutContentLength() {
    daemon.stubRaw("GET /nodes", "HTTP/1.1 200 OK\r\n\r\n[7]");
    DockerApiResponse.Ok response = assertInstanceOf(DockerApiResponse.Ok.class, api.get("/nodes"));
    assertEquals("[7]", response.body().toString());
  }

  /** An overloaded machine may not even send the request in time, so the test retries. */
  @Test
  void timesOutWithoutResponse() {
    daemon.stubRaw("GET /nodes", FakeDockerDaemon.NO_RESPONSE);
    DockerApiClient shortTimeout = api.withTimeout(Duration.ofSeconds(2));
    long start = System.nanoTime();
    DockerApiResponse response = shortTimeout.get("/nodes");
    for (int retry = 0; retry < 9 && response instanceof DockerApiResponse.NotConnected; retry++) {
      start = System.nanoTime();
      response = shortTimeout.get("/nodes");
    }
    assertInstanceOf(DockerApiResponse.NoResponse.class, response);
    assertTrue(System.nanoTime() - start < TIMEOUT.toNanos());
  }

  static List<String> malformedResponses() {
    return List.of(
        "",
        "HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\n[1,2",
        "HTTP/1.1 200 OK\r\nContent-Length: 99999999999\r\n\r\n[]",
        "HTTP/1.1 200 OK\r\nContent-Length: -5\r\n\r\n[]",
        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n7fffffff\r\n[]",
        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\n[]\r\n",
        "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{[",
        "HTTP/1.1 200 OK\r\nno colon\r\n\r\n[]",
        "HTTP/1.1 200 OK\r\nX: " + "x".repeat(20_000) + "\r\n\r\n[]",
        "SSH-2.0-OpenSSH\r\n\r\n");
  }

  @ParameterizedTest
  @MethodSource("malformedResponses")
  void treatsMalformedResponseAsNoResponse(String bytes) {
    daemon.stubRaw("GET /nodes", bytes);
    assertInstanceOf(DockerApiResponse.NoResponse.class, api.get("/nodes"));
  }

  @Test
  void rejectsOversizedResponse() {
    daemon.stubRaw("GET /nodes", "HTTP/1.1 200 OK\r\nContent-Length: 3000000\r\n\r\n[]");
    DockerApiResponse.NoResponse response =
        assertInstanceOf(DockerApiResponse.NoResponse.class, api.get("/nodes"));
    assertTrue(response.reason().contains("larger than 2500000 bytes"), response.reason());
  }

  @Test
  void recoversAfterAbortingOversizedResponse() {
    daemon.stub("GET /nodes", 200, " ".repeat(3_000_000)).stub("GET /info", 200, "{}");
    assertInstanceOf(DockerApiResponse.NoResponse.class, api.get("/nodes"));
    assertInstanceOf(DockerApiResponse.Ok.class, api.get("/info"));
  }

  /** The lock for large responses is never released in this test. */
  @Test
  void largeResponseLockDoesNotBlockSmallRequests() throws Exception {
    ReentrantLock largeResponseLock = new ReentrantLock(true);
    Thread.ofPlatform().start(largeResponseLock::lock).join();
    daemon.stub("GET /info", 200, "{}");
    api = new DockerApiClient(directory.resolve("docker.sock"), TIMEOUT, largeResponseLock);
    DockerApiClient shortTimeout = api.withTimeout(Duration.ofMillis(10));
    assertInstanceOf(
        DockerApiResponse.NoResponse.class, shortTimeout.forEach("/services", _ -> {}));
    assertInstanceOf(
        DockerApiResponse.NoResponse.class,
        shortTimeout.list(TaskListReader.KIND, "service", List.of("s1")));
    assertInstanceOf(DockerApiResponse.Ok.class, api.get("/info"));
    assertEquals(List.of("GET /info"), daemon.requests());
  }

  /** Otherwise an observation could take twice its timeout. */
  @Test
  void lockWaitCountsTowardTimeout() {
    ReentrantLock slow =
        new ReentrantLock() {
          @Override
          public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
            unit.sleep(time);
            return tryLock();
          }
        };
    daemon.stub("GET /services", 200, "[]");
    api = new DockerApiClient(directory.resolve("docker.sock"), Duration.ofMillis(50), slow);
    assertInstanceOf(DockerApiResponse.NoResponse.class, api.forEach("/services", _ -> {}));
    assertEquals(List.of(), daemon.requests());
  }

  static Stream<Arguments> errorResponses() {
    return Stream.of(
        Arguments.of(400, "attempting to demote the last manager of the swarm", "Rejected"),
        Arguments.of(409, "network with name lan already exists", "Rejected"),
        Arguments.of(503, "This node is already part of a swarm. Use ...", "Rejected"),
        Arguments.of(503, "... a node that is participating as a manager. ...", "Rejected"),
        Arguments.of(500, "rpc error: code = Unknown desc = update out of sequence", "Outdated"),
        Arguments.of(
            500, "raft: failed to process the request: node lost leader status", "Indeterminate"),
        Arguments.of(500, "rpc error: code = DeadlineExceeded desc = ...", "Indeterminate"),
        Arguments.of(
            503, "Timeout was reached before node joined. The attempt ...", "Indeterminate"));
  }

  @ParameterizedTest
  @MethodSource("errorResponses")
  void distinguishesRejectionFromUnknownOutcome(int status, String message, String expected) {
    DaemonResult result = DockerResults.from(new DockerApiResponse.Failed(status, message));
    assertEquals(expected, result.getClass().getSimpleName());
  }

  @Test
  void returnsDockerErrorMessage() {
    daemon.stub(
        "POST /swarm/leave?force=true", 503, "{\"message\":\"This node is not part of a swarm\"}");
    assertEquals(
        new DockerApiResponse.Failed(503, "This node is not part of a swarm"),
        api.post("/swarm/leave?force=true", JsonNodeFactory.instance.objectNode()));
  }
}
