package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.monitoring.MonitoringApi;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.api.ManagerApi;
import org.personalcontainers.manager.control.state.FakeClusterAccess;
import org.personalcontainers.transport.http.RequestHandler;

/** Tests what a command prints between saving a change and the return of a frozen node. */
final class FrozenNodeTest {
  private static final NodeName PI3 = new NodeName("pi3");
  private static final Observation FROZEN =
      new Observation.Unreachable("timed out", Duration.ofSeconds(5));

  @TempDir Path directory;
  private final ApiFixture apiFixture = ApiFixture.of("nothing-to-do");
  private final FakeClusterAccess cluster = apiFixture.cluster();

  /** Changes a label, and runs one of the actions before each status request. */
  private List<String> linesAfterSaving(Runnable... beforePolls) throws IOException {
    Iterator<Runnable> actions = List.of(beforePolls).iterator();
    ManagerApi api = apiFixture.api();
    RequestHandler manager =
        request -> {
          if (request.path().equals(MonitoringApi.GET_STATUS.path()) && actions.hasNext()) {
            actions.next().run();
          }
          return api.handle(request);
        };
    try (CliFixture fixture = CliFixture.of(manager, "manager.sock", directory)) {
      CliResult result = fixture.run("node", "label", "pi3", "disk=ssd", "--yes");
      assertEquals(ExitCode.SUCCESS, result.code(), result.toString());
      return result.out().lines().dropWhile(line -> !line.endsWith(" saved.")).skip(1).toList();
    }
  }

  @Test
  void reportsThatLeaderIsStillObservingNodes() throws IOException {
    cluster.freezeLastPass();

    List<String> lines = linesAfterSaving(() -> {}, () -> {}, cluster::unfreezeLastPass);

    assertTrue(lines.getFirst().startsWith("Waiting for all nodes"), lines.toString());
  }

  @Test
  void namesUnreachableNodeAtOnce() throws IOException {
    Observation awake =
        cluster.lastPass().orElseThrow().input().observations().getOrDefault(PI3, FROZEN);
    Runnable applyLabelAndFreeze =
        () -> {
          cluster.executePlan();
          cluster.observe(PI3, FROZEN);
        };

    List<String> lines = linesAfterSaving(applyLabelAndFreeze, () -> cluster.observe(PI3, awake));

    assertTrue(lines.getFirst().startsWith("pi3  Unreachable"), lines.toString());
  }
}
