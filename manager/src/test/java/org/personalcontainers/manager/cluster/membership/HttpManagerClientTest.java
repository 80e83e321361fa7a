package org.personalcontainers.manager.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.preview.FreshNodes;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/** A connection is reused for as long as the agent responds on it. */
class HttpManagerClientTest {
  private static final NodeName PI1 = new NodeName("pi1");
  private static final Fence FENCE = new Fence(1, 1, 1);
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  @TempDir Path directory;
  private final ManagerStatus status =
      new ManagerStatus(
          PI1, FakeManagers.freshKey(), 7673, Optional.of("g1"), FakeManagers.NO_KEYS);
  private final CountDownLatch release = new CountDownLatch(1);
  private volatile String hangingPath = "no-such-path";
  private volatile Optional<ApiError> error = Optional.empty();
  private BoundedHttpServer server;
  private HttpManagerClient client;

  @BeforeEach
  void start() throws IOException {
    server = listen();
    client = new HttpManagerClient(node -> BoundedHttpClient.unix(socket()), CONNECT_TIMEOUT);
  }

  private BoundedHttpServer listen() throws IOException {
    return BoundedHttpServer.unix(
        socket(),
        PosixFilePermissions.fromString("rw-------"),
        ServerLimits.forDaemon(),
        this::handle);
  }

  @AfterEach
  void stop() throws IOException {
    release.countDown();
    client.close();
    server.close();
  }

  private Path socket() {
    return directory.resolve("agent.sock");
  }

  private ServerResponse handle(ServerRequest request) throws InterruptedException {
    if (request.path().endsWith(hangingPath)) {
      release.await();
    }
    return request.path().endsWith("/membership")
        ? error
            .map(HttpManagerClientTest::errorResponse)
            .orElse(ServerResponse.json(JsonCodec.of(ManagerStatus.class).write(status)))
        : ServerResponse.json(new byte[] {'{', '}'});
  }

  private static ServerResponse errorResponse(ApiError apiError) {
    return ServerResponse.json(503, JsonCodec.of(ApiError.class).write(apiError));
  }

  private ManagerStatus identify() {
    NodeSpec node = FreshNodes.spec(3).nodes().firstEntry().getValue();
    return assertTimeoutPreemptively(
        Duration.ofSeconds(30),
        () -> client.send(node, FENCE, new MemberCommand(PI1, new MemberCommand.Identify())));
  }

  @Test
  void reusesConnectionForHealthChecks() {
    assertEquals(status, identify());
    assertEquals(status, identify());
    assertEquals(1, server.connections());
  }

  @Test
  void closesLeastRecentlyUsedClientAtLimit() throws IOException {
    List<BoundedHttpClient> created = new ArrayList<>();
    client =
        new HttpManagerClient(_ -> {
          created.add(BoundedHttpClient.unix(socket()));
          return created.getLast();
        });
    IpAddress address = new IpAddress("10.0.0.1");
    server.close();
    for (int number = 0; number < HttpManagerClient.MAX_CLIENTS; number++) {
      for (String name : List.of("pi1", "old" + number)) {
        NodeSpec node = NodeSpec.of(new NodeName(name), address);
        assertThrows(IOException.class, () -> client.stop(node, FENCE));
      }
    }
    server = listen();
    assertEquals(HttpManagerClient.MAX_CLIENTS + 1, created.size());
    assertEquals(200, created.get(0).get("/", CONNECT_TIMEOUT).status());
    assertThrows(IOException.class, () -> created.get(1).get("/", CONNECT_TIMEOUT));
  }

  @Test
  void detectsPoweredOffMachineDespiteOpenConnection() throws IOException {
    assertEquals(status, identify());
    hangingPath = "";
    Files.delete(socket());
    IOException failure = assertThrows(IOException.class, this::identify);
    assertTrue(failure.toString().contains(socket().toString()), failure.toString());
  }

  @Test
  void reportsAgentErrorAndRemedyOnOneLine() {
    error =
        Optional.of(
            ApiError.of(
                ErrorCode.UNAVAILABLE, "failed to start:\nout of memory", "check the journal"));
    IOException failure = assertThrows(IOException.class, this::identify);
    assertEquals("failed to start: out of memory; check the journal", failure.getMessage());
  }

  @Test
  void sendsCommandAfterSlowProbe() {
    assertEquals(status, identify());
    hangingPath = "/node";
    assertEquals(status, identify());
  }
}
