package org.personalcontainers.agent.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.jobs.FileFenceStore;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;

class FenceCheckFilterTest {
  @TempDir private Path directory;
  private AgentRoute handler;

  @BeforeEach
  void storeLeaderFence() {
    FileFenceStore fenceStore = FileFenceStore.open(directory.resolve("fence"));
    fenceStore.check(new Fence(1, 7, 30));
    handler =
        new FenceCheckFilter(fenceStore)
            .wrap(
                new AgentRoute(
                    AgentEndpoints.FORWARD_MEMBER_COMMAND, _ -> ServerResponse.text(200, "done")));
  }

  private int statusFor(String epoch, String term, String revision) throws InterruptedException {
    Map<String, String> fence = Map.of("epoch", epoch, "term", term, "revision", revision);
    RemotePeer root = new RemotePeer.LocalUser("root", "root");
    return handler
        .handle(
            new ServerRequest("POST", "/v1/membership", new TreeMap<>(fence), new byte[0], root))
        .status();
  }

  @Test
  void rejectsSupersededLeader() throws InterruptedException {
    assertEquals(409, statusFor("1", "6", "31"));
    assertEquals(409, statusFor("0", "8", "31"));
    assertEquals(200, statusFor("1", "8", "30"));
    assertEquals(409, statusFor("1", "7", "30"));
  }

  /**
   * The membership controller uses the fence of the last plan, while the operator may keep applying
   * new revisions.
   */
  @Test
  void acceptsOlderRevisionFromCurrentLeader() throws InterruptedException {
    assertEquals(200, statusFor("1", "7", "29"));
    assertEquals(200, statusFor("1", "7", "30"));
  }
}
