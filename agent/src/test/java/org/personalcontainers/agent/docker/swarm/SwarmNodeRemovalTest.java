package org.personalcontainers.agent.docker.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.docker.FakeDockerDaemon;
import org.personalcontainers.agent.docker.stack.StackDaemonFixture;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.status.SwarmNodeId;

/** Tasks on a drained node must stop before swarm starts them elsewhere. */
class SwarmNodeRemovalTest {
  private static final String NODE = "GET /nodes/node2";
  private static final String TASKS =
      "GET /tasks?filters=" + StackDaemonFixture.encoded("{\"node\":[\"node2\"]}");
  private static final String REMOVAL = "DELETE /nodes/node2?force=true";

  @TempDir Path directory;
  private FakeDockerDaemon daemon;

  @BeforeEach
  void setUp() throws IOException {
    daemon = new FakeDockerDaemon(directory.resolve("docker.sock"));
    daemon
        .stub(
            NODE,
            200,
            """
            {"ID":"node2","Spec":{"Role":"worker","Availability":"drain"},
             "Description":{"Hostname":"pi2"},"Status":{"State":"ready","Addr":"10.0.0.2"}}
            """)
        .stub(TASKS, 200, "[{\"Status\":{\"State\":\"shutdown\"}}]")
        .stub(REMOVAL, 200, "");
  }

  @AfterEach
  void tearDown() throws IOException {
    daemon.close();
  }

  private void assertRemovedAfterSecondPoll() {
    SwarmNodeRemoval removal = new SwarmNodeRemoval(daemon.client(), new SwarmNodeId("node2"));
    assertEquals(new DaemonResult.Done(), removal.remove());
    assertEquals(List.of(NODE, TASKS, TASKS, REMOVAL), daemon.requests());
  }

  @Test
  void waitsForRunningTasksToStop() {
    daemon.stubOnce(TASKS, 200, "[{\"Status\":{\"State\":\"running\"}}]");
    assertRemovedAfterSecondPoll();
  }

  @Test
  void waitsWhileTasksCannotBeListed() {
    daemon.stubOnce(TASKS, 500, "{\"message\":\"the swarm has no leader\"}");
    assertRemovedAfterSecondPoll();
  }
}
