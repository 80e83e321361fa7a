package org.personalcontainers.agent.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNetwork;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NetworkName;

/** Uses responses of a real daemon after power cuts and with a wrong clock. */
class ColdStartTest {
  private static final String NO_LEADER =
      "rpc error: code = Unknown desc = The swarm does not have a leader. It's possible that too"
          + " few managers are online. Make sure more than half of the managers are online.";
  private static final String X509 =
      "error while validating Root CA Certificate: x509: certificate has expired or is not yet"
          + " valid: current time 1970-01-02T00:00:08Z is before 2026-11-20T23:18:00Z";
  private static final String NO_MANAGER =
      "This node is not a swarm manager. Use \\\"docker swarm init\\\" or \\\"docker swarm join\\\""
          + " to connect this node to swarm and try again.";
  private static final SwarmNetwork OVERLAY =
      new SwarmNetwork.Overlay(new NetworkName("proxy"), Optional.empty(), true, false);

  /** The address that the daemon keeps reporting, even after the node has moved. */
  private static final Optional<IpAddress> ADDRESS = Optional.of(new IpAddress("10.78.0.18"));

  @TempDir Path directory;
  private FakeDockerDaemon daemon;
  private DockerEngine docker;

  @BeforeEach
  void setUp() throws IOException {
    daemon = new FakeDockerDaemon(directory.resolve("docker.sock"));
    docker = daemon.docker(directory, (_, _, _) -> new CommandRunner.Exited(127, "", "not found"));
  }

  @AfterEach
  void tearDown() throws IOException {
    daemon.close();
  }

  private static String info(String state, String control, String id, String error) {
    return """
    {"ServerVersion":"26.1.5+dfsg1","Swarm":{"NodeID":"%s","NodeAddr":"10.78.0.18",\
    "LocalNodeState":"%s","ControlAvailable":%s,"Error":"%s",\
    "RemoteManagers":[{"NodeID":"","Addr":"10.78.0.17:2377"}],\
    "Cluster":{"ID":"","Version":{},"Spec":{"Dispatcher":{}}}}}
    """
        .formatted(id, state, control, error);
  }

  private static String message(String text) {
    return "{\"message\":\"" + text + "\"}\n";
  }

  private void stubNoLeader(String state) {
    daemon
        .stub("GET /info", 200, info(state, "true", "l61xkwrbtzm3swhfpt16dkdus", NO_LEADER))
        .stub("GET /nodes", 500, message(NO_LEADER))
        .stub("GET /swarm", 500, message(NO_LEADER))
        .stub("GET /networks", 200, "[{\"Name\":\"bridge\",\"Scope\":\"local\"}]");
  }

  @Test
  void bootingManagerWithoutLeaderIsUnknown() {
    stubNoLeader("pending");
    assertInstanceOf(Fact.Unknown.class, docker.membership());
  }

  @Test
  void reportsEngineVersionWithoutLeader() {
    stubNoLeader("pending");
    assertEquals(Optional.empty(), docker.version());
    docker.membership();
    assertEquals(Optional.of("26.1.5+dfsg1"), docker.version());
  }

  @Test
  void asksForUpgradeOfDocker24() {
    String tooNew =
        message("client version 1.44 is too new. Maximum supported API version is 1.43");
    daemon.stub("GET /_ping", 400, tooNew).stub("GET /info", 400, tooNew);
    assertEquals(
        Fact.unknown(
            "Docker Engine is too old; upgrade docker.io or docker-ce to version 25 or newer"),
        docker.membership());
  }

  @Test
  void managerThatLostLeaderStaysMember() {
    stubNoLeader("active");
    SwarmNodeId id = new SwarmNodeId("l61xkwrbtzm3swhfpt16dkdus");
    assertEquals(
        Fact.known(new SwarmMembership.Member(id, SwarmRole.MANAGER, Optional.empty(), ADDRESS)),
        docker.membership());
  }

  @Test
  void createsNoNetworkWithoutLeader() {
    stubNoLeader("active");
    assertInstanceOf(Fact.Unknown.class, docker.cluster());
    assertInstanceOf(DaemonResult.Indeterminate.class, docker.create(OVERLAY));
    assertTrue(daemon.requests().stream().noneMatch(request -> request.startsWith("POST")));
  }

  @Test
  void leaderLossDuringObservationMakesSwarmUnknown() {
    stubNoLeader("active");
    daemon.stub("GET /nodes", 200, "[]");
    assertInstanceOf(Fact.Unknown.class, docker.cluster());
    assertEquals(List.of("GET /nodes", "GET /networks", "GET /swarm"), daemon.requests());
  }

  @ParameterizedTest
  @CsvSource({"manager, MANAGER", "worker, WORKER", "none, WORKER"})
  void demotionCompletesWithNewCertificate(String certificate, SwarmRole role) throws IOException {
    Path certificates = directory.resolve("var/lib/docker/swarm/certificates");
    Files.createDirectories(certificates);
    try (InputStream resource = ColdStartTest.class.getResourceAsStream(certificate + ".crt")) {
      if (resource != null) {
        Files.copy(resource, certificates.resolve("swarm-node.crt"));
      }
    }
    daemon.stub("GET /info", 200, info("active", "false", "l61xkwrbtzm3swhfpt16dkdus", ""));
    SwarmNodeId id = new SwarmNodeId("l61xkwrbtzm3swhfpt16dkdus");
    assertEquals(
        Fact.known(new SwarmMembership.Member(id, role, Optional.empty(), ADDRESS)),
        docker.membership());
  }

  @Test
  void bootingWorkerWithoutManagerIsNotJoining() {
    daemon.stub("GET /info", 200, info("pending", "false", "ptxs0txf2mxlnnrj0wt0hhgne", ""));
    assertInstanceOf(Fact.Unknown.class, docker.membership());
  }

  @Test
  void nodeWithoutIdIsJoining() {
    daemon.stub("GET /info", 200, info("pending", "false", "", ""));
    assertInstanceOf(SwarmMembership.Pending.class, docker.membership().ifKnown().orElseThrow());
  }

  @Test
  void reportsWrongClockAsClockError() {
    daemon
        .stub("GET /info", 200, info("error", "false", "", X509))
        .stub("GET /nodes", 503, message(NO_MANAGER))
        .stub("GET /swarm", 503, message(NO_MANAGER));
    assertEquals(Fact.known(new SwarmMembership.ClockSkew(X509)), docker.membership());
    assertInstanceOf(Fact.Unknown.class, docker.cluster());
  }

  @Test
  void restartsDockerOnceClockIsCorrect() {
    daemon.stub("GET /info", 200, info("error", "false", "", X509));
    List<String> commands = new CopyOnWriteArrayList<>();
    DaemonResult busy = dockerAt("1970-01-02T00:01:00Z", commands).restart();
    assertInstanceOf(DaemonResult.Busy.class, busy);
    assertEquals(
        busy,
        dockerAt("1970-01-02T00:01:10Z", commands).restart(),
        "the message must not change over time");
    assertEquals(List.of(), commands);
    assertEquals(new DaemonResult.Done(), dockerAt("2026-11-20T23:18:01Z", commands).restart());
    assertEquals(List.of("systemctl restart docker.service"), commands);
  }

  @Test
  void delaysRestartWhileClockIsInTheFuture() {
    String future = X509.replaceFirst("current time.*", "");
    daemon.stub(
        "GET /info",
        200,
        info(
            "error",
            "false",
            "",
            future + "current time 2199-01-01T00:00:00Z is after 2027-02-20T00:18:00Z"));
    List<String> commands = new CopyOnWriteArrayList<>();
    assertInstanceOf(DaemonResult.Busy.class, dockerAt("2199-01-01T00:01:00Z", commands).restart());
    assertEquals(new DaemonResult.Done(), dockerAt("2026-12-01T00:00:00Z", commands).restart());
    assertEquals(1, commands.size());
  }

  @Test
  void restartsOnCertificateErrorWithoutTimestamps() {
    daemon.stub("GET /info", 200, info("error", "false", "", X509.replaceFirst(": current.*", "")));
    List<String> commands = new CopyOnWriteArrayList<>();
    assertEquals(new DaemonResult.Done(), dockerAt("1970-01-02T00:01:00Z", commands).restart());
    assertEquals(1, commands.size());
  }

  private DockerEngine dockerAt(String now, List<String> commands) {
    return new DockerEngine(
        directory,
        daemon.client(),
        FakeDockerDaemon.TIMEOUT,
        (timeout, argv, input) -> {
          commands.add(String.join(" ", argv));
          return new CommandRunner.Exited(0, "", "");
        },
        InstantSource.fixed(Instant.parse(now)));
  }

  @Test
  void otherSwarmErrorIsUnknown() {
    daemon.stub("GET /info", 200, info("error", "false", "", "no space left on device"));
    assertInstanceOf(Fact.Unknown.class, docker.membership());
  }

  @Test
  void stoppedDaemonIsUnknown() throws IOException {
    daemon.close();
    assertInstanceOf(Fact.Unknown.class, docker.membership());
    assertInstanceOf(DaemonResult.Indeterminate.class, docker.leave());
  }

  /** Observed for up to 50 ms on a swarm manager other than the one that created the network. */
  @Test
  void networkBeingCreatedIsBusyNotConflicting() {
    daemon
        .stub("GET /info", 200, info("active", "true", "l61xkwrbtzm3swhfpt16dkdus", ""))
        .stub("GET /nodes", 200, "[]")
        .stub("GET /swarm", 200, "{\"ID\":\"swarm\",\"Version\":{\"Index\":7}}")
        .stub("POST /networks/create", 409, message("network with name proxy already exists"))
        .stub("GET /networks", 200, proxy(""));
    DaemonResult.Busy busy = assertInstanceOf(DaemonResult.Busy.class, docker.create(OVERLAY));
    assertTrue(busy.reason().endsWith("docker network rm proxy"), busy.reason());
    daemon.stub("GET /networks", 200, proxy("ipvlan"));
    assertInstanceOf(DaemonResult.Rejected.class, docker.create(OVERLAY));
    daemon.stub("GET /networks", 200, proxy("overlay"));
    assertEquals(new DaemonResult.Done(), docker.create(OVERLAY));
  }

  private static String proxy(String driver) {
    return "[{\"Name\":\"proxy\",\"Scope\":\"swarm\",\"Attachable\":true,\"Driver\":\"%s\"}]"
        .formatted(driver);
  }
}
