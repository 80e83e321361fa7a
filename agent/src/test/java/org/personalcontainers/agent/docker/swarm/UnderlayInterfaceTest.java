package org.personalcontainers.agent.docker.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.docker.FakeDockerDaemon;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.SwarmNetwork;
import org.personalcontainers.core.value.NetworkName;

/** Models rented servers that communicate over a private network. */
class UnderlayInterfaceTest {
  private static final SwarmNetwork PROXY =
      new SwarmNetwork.Overlay(new NetworkName("proxy"), Optional.empty(), true, true);
  private static final String CREATE = "POST /networks/create";

  @TempDir Path directory;
  private FakeDockerDaemon daemon;

  @BeforeEach
  void setUp() throws IOException {
    daemon = new FakeDockerDaemon(directory.resolve("docker.sock"));
    daemon
        .stub("GET /nodes", 200, "[]")
        .stub("GET /networks", 200, "[]")
        .stub("GET /swarm", 200, "{\"ID\":\"swarm\",\"Version\":{\"Index\":7}}")
        .stub("GET /info", 200, "{\"Swarm\":{\"NodeAddr\":\"10.0.0.2\"}}")
        .stub(CREATE, 201, "{\"Id\":\"a1\"}");
  }

  @AfterEach
  void tearDown() throws IOException {
    daemon.close();
  }

  private static CommandRunner.Result links(int mtu) {
    return new CommandRunner.Exited(
        0,
        """
        [{"ifname":"lo","mtu":65536,"addr_info":[{"family":"inet","local":"127.0.0.1"}]},
         {"ifname":"eth0","mtu":1500,"addr_info":[{"family":"inet","local":"203.0.113.5"}]},
         {"ifname":"enp7s0","mtu":%d,"addr_info":[{"family":"inet","local":"10.0.0.2"}]}]
        """
            .formatted(mtu),
        "");
  }

  private DaemonResult create(CommandRunner.Result links) {
    return daemon.docker(directory, (_, _, _) -> links).create(PROXY);
  }

  /** Returns the request that is sent to Docker for the given output of ip. */
  private String createRequest(CommandRunner.Result links) {
    assertEquals(new DaemonResult.Done(), create(links));
    return daemon.body(CREATE);
  }

  @Test
  void setsOverlayMtuBelowDefault() {
    String options = "{\"encrypted\":\"\",\"com.docker.network.driver.mtu\":\"1450\"}";
    String request = createRequest(links(1450));
    assertTrue(request.contains(options), request);
  }

  @Test
  void omitsDefaultMtu() {
    String request = createRequest(links(1500));
    assertFalse(request.contains("mtu"), request);
  }

  @Test
  void createsOverlayWithoutIpCommand() {
    String request = createRequest(new CommandRunner.Exited(127, "", "sh: 1: ip: not found"));
    assertFalse(request.contains("mtu"), request);
  }

  private void assertNotCreated(CommandRunner.Result links) {
    assertInstanceOf(DaemonResult.Indeterminate.class, create(links));
    assertFalse(daemon.requests().contains(CREATE));
  }

  /** The MTU of an existing network cannot be changed. */
  @Test
  void createsNoOverlayWhileMtuIsUnknown() {
    assertNotCreated(new CommandRunner.Aborted("ip timed out after 5s"));
    daemon.stubRaw("GET /info", "");
    assertNotCreated(links(1450));
  }
}
