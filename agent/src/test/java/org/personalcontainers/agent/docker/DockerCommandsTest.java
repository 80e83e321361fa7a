package org.personalcontainers.agent.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.docker.LocalContainers.Listing;
import org.personalcontainers.agent.docker.LocalContainers.Operation;
import org.personalcontainers.agent.docker.LocalContainers.RunningContainer;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.port.JoinToken;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;

/** Tests the requests of docker-java's typed commands, and how their failures are classified. */
@Timeout(120)
class DockerCommandsTest {
  private static final String JOIN = "POST /swarm/join";

  @TempDir Path directory;
  private Path socket;
  private FakeDockerDaemon daemon;

  @BeforeEach
  void setUp() throws IOException {
    socket = directory.resolve("docker.sock");
    daemon = new FakeDockerDaemon(socket);
  }

  @AfterEach
  void tearDown() throws IOException {
    daemon.close();
  }

  private DaemonResult join() {
    return daemon
        .docker(directory, (_, _, _) -> new CommandRunner.Exited(0, "", ""))
        .join(new IpAddress("10.0.0.2"), new IpAddress("10.0.0.1"), new JoinToken("SWMTKN-1-a-b"));
  }

  @Test
  void sendsJoinRequest() throws IOException {
    daemon.stub(JOIN, 200, "");
    assertEquals(new DaemonResult.Done(), join());
    assertEquals(
        DockerApiClient.JSON.readTree(
            """
            {"ListenAddr": "0.0.0.0:2377", "AdvertiseAddr": "10.0.0.2",
             "RemoteAddrs": ["10.0.0.1:2377"], "JoinToken": "SWMTKN-1-a-b"}
            """),
        DockerApiClient.JSON.readTree(daemon.body(JOIN)));
  }

  @Test
  void doesNotRepeatPostAfter503() {
    daemon.stub(JOIN, 503, "{\"message\":\"This node is already part of a swarm\"}\n");
    assertEquals(new DaemonResult.Rejected("This node is already part of a swarm"), join());
    assertEquals(List.of(JOIN), daemon.requests());
  }

  @Test
  void distinguishesInvalidResponseFromMissingDaemon() throws IOException {
    daemon.stub("GET /nodes", 200, "[{");
    assertInstanceOf(
        DockerApiResponse.NoResponse.class,
        daemon.client().run(docker -> docker.listSwarmNodesCmd().exec()));
    daemon.close();
    assertInstanceOf(
        DockerApiResponse.NotConnected.class,
        daemon.client().run(docker -> docker.listSwarmNodesCmd().exec()));
  }

  @Test
  void listsContainersWhileOneIsRemoved() {
    daemon
        .stub("GET /containers/json", 200, "[{\"Id\":\"a\"},{\"Id\":\"b\"},{\"Id\":\"c\"}]")
        .stub("GET /containers/a/json", 200, "{\"State\":{\"Pid\":11}}")
        .stub(
            "GET /containers/c/json",
            200,
            "{\"State\":{\"Pid\":13},\"Config\":{\"Labels\":{\"com.docker.swarm.task.id\":\"t\"}}}");
    List<RunningContainer> found =
        List.of(new RunningContainer("a", 11, false), new RunningContainer("c", 13, true));
    assertEquals(new Listing(found, false), new DockerContainerClient(socket).running());
    daemon.stub("GET /containers/json", 200, "[{\"Id\":\"a\"},{\"Id\":\"c\"}]");
    assertEquals(new Listing(found, true), new DockerContainerClient(socket).running());
  }

  @Test
  void reportsResultOfContainerOperations() {
    daemon
        .stub("POST /containers/a/kill", 204, "")
        .stub("POST /containers/a/restart?t=10", 500, "{\"message\":\"no such device\"}")
        .stub("POST /containers/a/start", 304, "");
    LocalContainers containers = new DockerContainerClient(socket);
    assertEquals(Optional.empty(), containers.apply(Operation.KILL, "a"));
    assertEquals(Optional.of("no such device"), containers.apply(Operation.RESTART, "a"));
    assertEquals(Optional.empty(), containers.apply(Operation.START, "a"));
  }

  @Test
  void wakesOnEventsAndRemembersUnhealthyContainers() throws InterruptedException {
    String filters =
        """
        {"type":["node","network","service","daemon","container"],\
        "event":["create","update","remove","destroy","connect","disconnect","reload","health_status"]}\
        """;
    String request = "GET /events?filters=" + URLEncoder.encode(filters, StandardCharsets.UTF_8);
    String event =
        """
        {"Type":"node","Action":"update","Actor":{"ID":"n1","Attributes":{"name":"pi1"}},"scope":"swarm","time":1,"timeNano":1}
        {"Type":"container","Action":"health_status: healthy","Actor":{"ID":"c1"},"time":1}
        {"Type":"container","Action":"health_status: unhealthy","Actor":{"ID":"c2"},"time":1}
        """;
    daemon.stubOpenStream(request, "HTTP/1.1 200 OK\r\n\r\n" + event);
    Semaphore wakes = new Semaphore(0);
    Semaphore healthy = new Semaphore(0);
    DockerEventWatcher events = new DockerEventWatcher(socket, wakes::release, healthy::release);
    Thread watcher = Thread.startVirtualThread(events::run);
    assertTrue(wakes.tryAcquire(3, 30, TimeUnit.SECONDS), daemon.requests().toString());
    NodeStatus status =
        events.withUnhealthyContainers(NodeStatus.builder(new NodeName("pi1")).build());
    assertEquals(Optional.of(List.of("c2")), status.unhealthyContainers());
    assertEquals(1, healthy.availablePermits());
    assertEquals(List.of(request), daemon.requests());
    watcher.interrupt();
    watcher.join();
  }
}
