package org.personalcontainers.agent.docker.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.docker.FakeDockerDaemon;
import org.personalcontainers.core.status.Fact;

/**
 * {@code GET /info} is expensive, so it is requested only after a possible change or when the cache
 * expires.
 */
class DockerInfoCacheTest {
  private static final String MEMBER =
      "{\"Swarm\":{\"LocalNodeState\":\"active\",\"ControlAvailable\":true,\"Error\":\"\",\"Cluster\":{\"ID\":\"%s\"}}}";

  @TempDir Path directory;
  private final AtomicLong now = new AtomicLong();
  private FakeDockerDaemon daemon;
  private DockerInfoCache info;

  @BeforeEach
  void setUp() throws IOException {
    daemon = new FakeDockerDaemon(directory.resolve("docker.sock"));
    info = new DockerInfoCache(daemon.client(), now::get);
    stubSwarmState("active/manager");
    daemon.stub("GET /info", 200, MEMBER.formatted("swarm"));
  }

  @AfterEach
  void tearDown() throws IOException {
    daemon.close();
  }

  private void stubSwarmState(String state) {
    daemon.stubRaw(
        "GET /_ping", "HTTP/1.1 200 OK\r\nSwarm: " + state + "\r\nContent-Length: 2\r\n\r\nOK");
  }

  private long infoRequests() {
    return daemon.requests().stream().filter("GET /info"::equals).count();
  }

  private void get() {
    assertInstanceOf(DockerApiResponse.Ok.class, info.get());
  }

  @Test
  void cachesForFiveSeconds() {
    get();
    get();
    assertEquals(1, infoRequests());
    now.set(Duration.ofSeconds(6).toNanos());
    get();
    assertEquals(2, infoRequests());
  }

  @Test
  void refreshesWhenSwarmStateChanges() {
    get();
    stubSwarmState("active/worker");
    get();
    assertEquals(2, infoRequests());
  }

  @Test
  void refreshesAfterMembershipChange() {
    get();
    info.runChange(() -> "left, and joined another");
    get();
    assertEquals(2, infoRequests());
  }

  @Test
  void discardsResponseRequestedBeforeChange() {
    now.set(1);
    info = new DockerInfoCache(daemon.client(), () -> changeDuringRequest(now));
    get();
    get();
    assertEquals(2, infoRequests());
  }

  /** The cache reads the clock after the ping, so this change happens during the request. */
  private long changeDuringRequest(AtomicLong clock) {
    if (clock.getAndSet(2) == 1) {
      info.runChange(() -> "joined");
    }
    return clock.get();
  }

  @Test
  void doesNotCacheTransientState() {
    daemon.stub("GET /info", 200, MEMBER.formatted(""));
    get();
    get();
    assertEquals(2, infoRequests());
  }

  @Test
  void doesNotCacheWithoutSwarmHeader() {
    daemon.stub("GET /_ping", 200, "OK");
    get();
    get();
    assertEquals(2, infoRequests());
  }

  @Test
  void doesNotUseCacheWhenDaemonIsDown() throws IOException {
    get();
    daemon.close();
    assertTrue(
        info.get() instanceof DockerApiResponse.NotConnected
            || info.get() instanceof DockerApiResponse.NoResponse);
  }

  @Test
  void returnsUnknownDuringMembershipChange() {
    Supplier<Fact<DockerApiResponse>> query = () -> Fact.known(info.get());
    Fact<DockerApiResponse> result = info.runChange(() -> info.unlessChanging(query));
    assertInstanceOf(Fact.Unknown.class, result);
    assertEquals(0, infoRequests());
    assertInstanceOf(Fact.Known.class, info.unlessChanging(query));
  }
}
