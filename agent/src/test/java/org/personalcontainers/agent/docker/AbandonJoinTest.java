package org.personalcontainers.agent.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.executor.StepExecutor;
import org.personalcontainers.core.json.StepPayload;
import org.personalcontainers.core.port.GlusterDaemon;
import org.personalcontainers.core.port.HostSystem;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.NodeName;

/** A hanging swarm join can complete at the moment when it is abandoned. */
class AbandonJoinTest {
  private static final NodeName PI2 = new NodeName("pi2");
  private static final String LEAVE = "POST /swarm/leave";

  @TempDir Path directory;
  private FakeDockerDaemon daemon;

  @BeforeEach
  void setUp() throws IOException {
    daemon = new FakeDockerDaemon(directory.resolve("docker.sock"));
    daemon.stub("GET /info", 200, "{\"Swarm\":{\"LocalNodeState\":\"pending\"}}");
  }

  @AfterEach
  void tearDown() throws IOException {
    daemon.close();
  }

  private StepResult abandonJoin() {
    StepExecutor executor =
        new StepExecutor(
            PI2,
            daemon.docker(
                directory,
                (_, _, _) -> new CommandRunner.Aborted("commands are not available in this test")),
            unused(GlusterDaemon.class),
            unused(HostSystem.class),
            (_, _, _) -> Fact.unknown("no join is expected"),
            StepPayload.NONE);
    return executor.execute(new DaemonStep.AbandonJoin(PI2));
  }

  private static <T> T unused(Class<T> port) {
    return port.cast(
        Proxy.newProxyInstance(
            port.getClassLoader(),
            new Class<?>[] {port},
            (_, method, _) -> {
              throw new AssertionError("unexpected call: " + method);
            }));
  }

  private List<String> postRequests() {
    return daemon.requests().stream().filter(request -> request.startsWith("POST")).toList();
  }

  @Test
  void abandonsPendingJoin() {
    daemon.stub(LEAVE, 200, "");
    assertEquals(new StepResult.Done(), abandonJoin());
  }

  /** A forced leave could cost the swarm its quorum. */
  @Test
  void doesNotForceNewManagerToLeave() {
    daemon.stub(
        LEAVE,
        503,
        "{\"message\":\"You are attempting to leave the swarm on a node that is participating as a"
            + " manager.\"}");
    assertInstanceOf(StepResult.Retry.class, abandonJoin());
    assertEquals(List.of(LEAVE), postRequests());
  }
}
