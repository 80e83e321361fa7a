package org.personalcontainers.agent.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.jobs.FileFenceStore;
import org.personalcontainers.agent.jobs.RevokedKeysFile;
import org.personalcontainers.agent.status.StatusPoller;
import org.personalcontainers.core.json.AgentMessageCodec;
import org.personalcontainers.core.json.ObserveResponse;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.RevokedKeys;
import org.personalcontainers.transport.identity.UnixGroups;

/** Tests the leader's parameters in an observation request, and long polling. */
class ObservationEndpointTest {
  private static final String KEY = "0123456789abcdef";
  private static final RevokedKeys ONE = new RevokedKeys(List.of(KEY));

  private final StatusPoller poller =
      new StatusPoller(
          ObservationEndpointTest::status, List::of, () -> "", StatusPoller.PollTiming.DEFAULT);
  private final Thread loop = Thread.ofVirtual().unstarted(poller::run);
  private final List<Boolean> skips = new ArrayList<>();
  private final RevokedKeysFile revokedKeys;
  private final ObservationEndpoint endpoint;

  ObservationEndpointTest(@TempDir Path directory) throws IOException {
    Path groups = Files.writeString(directory.resolve("group"), "pcctl:x:990:anna\n");
    revokedKeys = RevokedKeysFile.open(directory.resolve("revoked"), _ -> {});
    AgentAuthorizer authorizer = new AgentAuthorizer(new UnixGroups(groups), revokedKeys::keys);
    endpoint =
        new ObservationEndpoint(
            FileFenceStore.open(directory.resolve("fence.json")),
            poller,
            revokedKeys,
            authorizer,
            time -> skips.add(time.isPositive()));
  }

  @BeforeEach
  void setUp() {
    loop.start();
  }

  @AfterEach
  void tearDown() {
    loop.interrupt();
  }

  private static NodeStatus status() {
    return NodeStatus.builder(new NodeName("pi1")).build();
  }

  /** Sends a request as the leader of the given term. */
  private void observeAsLeader(String term, Map<String, String> extra) throws InterruptedException {
    TreeMap<String, String> query = new TreeMap<>(extra);
    query.putAll(Map.of("epoch", "1", "term", term, "revision", "1"));
    assertEquals(200, statusCode("root", query));
  }

  private int statusCode(String user, Map<String, String> query) throws InterruptedException {
    return response(user, query).status();
  }

  private ServerResponse response(String user, Map<String, String> query)
      throws InterruptedException {
    RemotePeer peer = new RemotePeer.LocalUser(user, user);
    ServerRequest request =
        new ServerRequest("GET", "/v1/observation", new TreeMap<>(query), new byte[0], peer);
    return endpoint.route().handle(request);
  }

  /** Otherwise a readmitted worker with its old key could not read the routes. */
  @Test
  void emptyListClearsRevokedKeys() throws InterruptedException {
    observeAsLeader("7", Map.of("revoked", KEY));
    assertEquals(ONE, revokedKeys.keys());
    observeAsLeader("7", Map.of("revoked", ""));
    assertEquals(RevokedKeys.NONE, revokedKeys.keys());
  }

  /** Otherwise such a client could supersede every leader and clear the revoked keys. */
  @Test
  void readOnlyClientCannotSendFence() throws InterruptedException {
    observeAsLeader("7", Map.of("revoked", KEY));
    TreeMap<String, String> query = new TreeMap<>();
    assertEquals(200, statusCode("anna", query));
    query.putAll(Map.of("epoch", "9", "term", "9", "revision", "9", "revoked", ""));
    assertEquals(403, statusCode("anna", query));
    assertEquals(ONE, revokedKeys.keys());
    observeAsLeader("7", Map.of());
  }

  /**
   * The leader uses the previous fence to detect that its own disk was restored from an old image.
   */
  @Test
  void reportsPreviousFence() throws InterruptedException {
    observeAsLeader("7", Map.of());
    Map<String, String> newer = Map.of("epoch", "1", "term", "8", "revision", "1");
    ObserveResponse observed =
        AgentMessageCodec.readObserveResponse(response("root", newer).body());
    assertEquals(Optional.of(new Fence(1, 7, 1)), observed.previousFence());
    assertEquals(Optional.of(new Fence(1, 8, 1)), observed.fence());
  }

  @Test
  void keepsRevokedKeysOnSupersededOrMissingList() throws InterruptedException {
    observeAsLeader("7", Map.of("revoked", KEY));
    observeAsLeader("6", Map.of("revoked", ""));
    observeAsLeader("8", Map.of());
    assertEquals(ONE, revokedKeys.keys());
  }

  @Test
  void onlyCurrentLeaderCanSkipHealCounts() throws InterruptedException {
    Map<String, String> skip = Map.of("skipHealCounts", "true");
    observeAsLeader("7", skip);
    observeAsLeader("7", Map.of());
    observeAsLeader("6", skip);
    assertEquals(200, statusCode("anna", skip));

    assertEquals(List.of(true, false), skips);
  }

  /** The status never changes in this test. */
  @Test
  void longPollWaitsOnlyWithCurrentHash() throws InterruptedException {
    String hash = AgentMessageCodec.readObserveResponse(response("anna", Map.of()).body()).hash();
    long start = System.nanoTime();
    assertEquals(204, statusCode("anna", Map.of("hash", hash, "wait", "1")));
    assertTrue(System.nanoTime() - start >= Duration.ofSeconds(1).toNanos());
    Map<String, String> other = Map.of("hash", "other", "wait", "25");
    assertEquals(200, assertTimeout(Duration.ofSeconds(20), () -> statusCode("anna", other)));
  }
}
