package org.personalcontainers.manager.control.agents;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.manager.control.preview.FreshNodes;
import org.personalcontainers.manager.control.reconciler.ReconcilerThread;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RevokedKeys;

class AgentSessionTest {
  /** The observe and watch connections stay open in addition to those for steps. */
  @Test
  void staysBelowAgentConnectionLimit() {
    assertTrue(
        AgentSession.MAX_STEPS_IN_FLIGHT + 2 < ServerLimits.forDaemon().connectionsPerAddress());
  }

  @Test
  void closesConnectionOfStepThatCompletesAfterClose(@TempDir Path directory) throws IOException {
    Path socket = directory.resolve("agent");
    NodeSpec node = FreshNodes.spec(1).nodes().firstEntry().getValue();
    List<BoundedHttpClient> clients = new ArrayList<>();
    List<Runnable> tasks = new ArrayList<>();
    AgentConnector connector =
        _ -> {
          clients.add(BoundedHttpClient.unix(socket));
          return clients.getLast();
        };
    try (var clock = new ReconcilerThread(_ -> {});
        var _ =
            BoundedHttpServer.unix(
                socket,
                PosixFilePermissions.fromString("rw-------"),
                ServerLimits.forDaemon(),
                _ -> ServerResponse.text(200, "ok"))) {
      AgentSession session =
          new AgentSession(
              node,
              () -> RevokedKeys.NONE,
              FenceSignerTest.signer(),
              connector,
              _ -> Optional.empty(),
              clock,
              Runnable::run,
              tasks::add,
              () -> {},
              new DiskRollbackDetector(() -> {}));
      NodeStep step = new HostStep.WriteHosts(node.name(), new TreeMap<>());
      session.dispatch(new Fence(1, 7, 3), step, Optional.empty(), clock.now(), _ -> {});
      session.close();
      tasks.getFirst().run();

      IOException failure =
          assertThrows(IOException.class, () -> clients.getLast().get("/", Duration.ofSeconds(20)));
      assertTrue(String.valueOf(failure.getMessage()).contains("was closed"), failure::toString);
    }
  }
}
