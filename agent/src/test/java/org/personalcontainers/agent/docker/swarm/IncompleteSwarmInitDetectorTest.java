package org.personalcontainers.agent.docker.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.docker.DockerEngine;
import org.personalcontainers.agent.docker.FakeDockerDaemon;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.Subnet;

/** Uses responses of a real daemon after a power cut during swarm init. */
class IncompleteSwarmInitDetectorTest {
  private static final IpAddress ADDRESS = new IpAddress("10.78.0.17");
  private static final Subnet POOL = Subnet.parse("10.0.0.0/8");
  private static final String INIT = "POST /swarm/init";
  private static final String UPDATE = "POST /swarm/update?version=11";
  private static final String ID = "\"fpohumdqu5l026fagm4gqgzdn\"";
  private static final String NO_KEY =
      """
      {"message":"rpc error: code = InvalidArgument desc = there must be at least one valid, \
      reachable external CA corresponding to the current CA certificate"}
      """;
  private static final String ALREADY_MEMBER =
      """
      {"message":"This node is already part of a swarm. Use \\"docker swarm leave\\" to leave this \
      swarm and join another one."}
      """;

  @TempDir Path directory;
  private FakeDockerDaemon daemon;

  @BeforeEach
  void setUp() throws IOException {
    daemon = new FakeDockerDaemon(directory.resolve("docker.sock"));
    stubActive();
  }

  @AfterEach
  void tearDown() throws IOException {
    daemon.close();
  }

  private void stubActive() {
    daemon
        .stub(
            "GET /info",
            200,
            """
            {"Swarm":{"NodeID":"fpohumdqu5l026fagm4gqgzdn","LocalNodeState":"active",\
            "ControlAvailable":true,"Error":"","Nodes":1,"Managers":1,\
            "Cluster":{"ID":"ue3bo9sh2sujkt6a1qichwtlb"}}}
            """)
        .stub("GET /swarm", 200, "{\"Version\":{\"Index\":11},\"Spec\":{\"Name\":\"default\"}}");
  }

  /** Returns a new instance, as after an agent restart: only the state on disk survives. */
  private DockerEngine docker() {
    return daemon.docker(
        directory,
        (_, _, _) -> new CommandRunner.Aborted("commands are not available in this test"));
  }

  private DaemonResult init() {
    return docker().init(ADDRESS, POOL);
  }

  private SwarmMembership membership() {
    return docker().membership().ifKnown().orElseThrow();
  }

  @Test
  void swarmWithoutCaKeyIsPendingUntilAbandoned() {
    daemon.stub(INIT, 400, NO_KEY).stub(UPDATE, 400, NO_KEY);
    assertInstanceOf(DaemonResult.Indeterminate.class, init(), "the swarm is partly initialized");
    assertInstanceOf(SwarmMembership.Pending.class, membership());
    daemon.stub(INIT, 503, ALREADY_MEMBER);
    assertInstanceOf(DaemonResult.Rejected.class, init());
    assertInstanceOf(SwarmMembership.Pending.class, membership());
    daemon.stub("POST /swarm/leave?force=true", 200, "").stub(INIT, 200, ID);
    assertEquals(new DaemonResult.Done(), docker().abortJoin());
    assertEquals(new DaemonResult.Done(), init());
    assertInstanceOf(SwarmMembership.Member.class, membership());
  }

  @Test
  void verifiesSwarmOnceAfterUnknownInitOutcome() {
    daemon.stubRaw(INIT, "").stub(UPDATE, 200, "");
    assertInstanceOf(DaemonResult.Indeterminate.class, init());
    assertInstanceOf(SwarmMembership.Member.class, membership());
    assertTrue(daemon.body(UPDATE).contains("\"NodeCertExpiry\":315360000000000000"));
    daemon.stub(UPDATE, 400, NO_KEY);
    assertInstanceOf(SwarmMembership.Member.class, membership());
  }

  @Test
  void membershipIsUnknownUntilVerified() {
    daemon.stubRaw(INIT, "").stub(UPDATE, 500, "{\"message\":\"the swarm has no leader\"}");
    init();
    assertInstanceOf(Fact.Unknown.class, docker().membership());
  }

  @Test
  void distinguishesCorruptStateFromClockError() {
    daemon.stubRaw(INIT, "");
    init();
    stubError("tls: failed to find any PEM data in certificate input");
    assertInstanceOf(SwarmMembership.Pending.class, membership());
    stubError("x509: certificate has expired or is not yet valid");
    assertInstanceOf(SwarmMembership.ClockSkew.class, membership());
  }

  private void stubError(String error) {
    daemon.stub(
        "GET /info", 200, "{\"Swarm\":{\"LocalNodeState\":\"error\",\"Error\":\"" + error + "\"}}");
  }

  @Test
  void doesNotVerifyAfterSuccessfulInit() {
    daemon.stub(INIT, 200, ID).stub(UPDATE, 400, NO_KEY);
    assertEquals(new DaemonResult.Done(), init());
    assertInstanceOf(SwarmMembership.Member.class, membership());
  }

  @Test
  void doesNotInitWithoutMarkerFile() throws IOException {
    Files.createFile(directory.resolve("var"));
    assertInstanceOf(DaemonResult.Indeterminate.class, init());
    assertEquals(List.of(), daemon.requests());
    assertInstanceOf(Fact.Known.class, docker().membership());
  }
}
