package org.personalcontainers.lab.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.api.cluster.BootstrapMessages;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.JoinKey;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.cluster.join.ClusterCaRecords;
import org.personalcontainers.manager.cluster.join.NodeAdmission;
import org.personalcontainers.transport.acceptor.RefusalLog;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;
import org.personalcontainers.transport.http.ExpectedPeer;
import org.personalcontainers.transport.http.UnexpectedPeerException;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.TlsIdentity;
import org.personalcontainers.transport.join.JoinChallenge;
import org.personalcontainers.transport.join.JoinDecision;
import org.personalcontainers.transport.join.JoinHello;
import org.personalcontainers.transport.join.JoinPoll;
import org.personalcontainers.transport.join.JoinProof;
import org.personalcontainers.transport.join.JoinSide;
import org.personalcontainers.transport.join.JoinTranscript;
import org.personalcontainers.transport.join.JoiningNode;
import org.personalcontainers.transport.join.NodePublicKey;
import org.personalcontainers.transport.join.Nonce;

/** Tests bootstrap and joining with agents and a manager over real sockets. */
class JoinOverTlsTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final JoinKey OTHER =
      JoinKey.of("seventeen others!".getBytes(StandardCharsets.US_ASCII));
  private static final JsonCodec<BootstrapMessages.Request> REQUEST =
      JsonCodec.of(BootstrapMessages.Request.class);
  private static final JsonCodec<BootstrapMessages.Preview> DRY_RUN_RESULT =
      JsonCodec.large(BootstrapMessages.Preview.class);
  private static final JsonCodec<BootstrapMessages.Result> RESULT =
      JsonCodec.of(BootstrapMessages.Result.class);

  @TempDir private Path directory;

  private static void eventually(String description, BooleanSupplier condition) {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (!condition.getAsBoolean()) {
      assertTrue(System.nanoTime() < end, description);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
    }
  }

  private static ClientResponse bootstrap(JoinTestCluster testCluster, String query)
      throws IOException {
    return bootstrap(testCluster, query, Optional.empty());
  }

  private static ClientResponse bootstrap(
      JoinTestCluster testCluster, String query, Optional<String> yaml) throws IOException {
    byte[] body = REQUEST.write(new BootstrapMessages.Request(yaml, Optional.empty()));
    return testCluster.manager.call("POST", "/v1/bootstrap" + query, body, TIMEOUT);
  }

  /** Bootstraps a cluster of the three nodes that join.yml lists. */
  private static JoinTestCluster.TestAgent[] bootstrapThreeNodes(JoinTestCluster testCluster)
      throws IOException {
    JoinTestCluster.TestAgent[] nodes = new JoinTestCluster.TestAgent[3];
    for (int i = 0; i < nodes.length; i++) {
      nodes[i] = testCluster.startAgent("pi" + (i + 1), 11 + i);
    }
    eventually(
        "all nodes have sent a join request to pi1",
        () -> dryRunYaml(testCluster).contains("pi3") && dryRunYaml(testCluster).contains("pi2"));
    ClientResponse response = bootstrap(testCluster, "");
    assertEquals(200, response.status(), new String(response.body(), StandardCharsets.UTF_8));
    assertEquals(1, RESULT.read(response.body()).revision());
    for (JoinTestCluster.TestAgent each : nodes) {
      eventually("the node has joined: " + each.log, each::isMember);
    }
    return nodes;
  }

  private static String dryRunYaml(JoinTestCluster testCluster) {
    return dryRun(testCluster).map(BootstrapMessages.Preview::yaml).orElse("");
  }

  private static Optional<BootstrapMessages.Preview> dryRun(JoinTestCluster testCluster) {
    try {
      ClientResponse response = bootstrap(testCluster, "/plan");
      return response.status() == 200
          ? Optional.of(DRY_RUN_RESULT.read(response.body()))
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /**
   * The addresses in join.yml differ from those that the nodes report, so nodes are identified by
   * key.
   */
  @Test
  void reportsNodeAsMissingUntilItRequestsToJoin() throws Exception {
    try (JoinTestCluster testCluster = new JoinTestCluster(directory)) {
      testCluster.startAgent("pi1", 11);
      testCluster.startAgent("pi2", 12);
      eventually("one node is missing", () -> missing(testCluster).equals(Optional.of(1)));
      testCluster.startAgent("pi3", 13);
      eventually("no node is missing", () -> missing(testCluster).equals(Optional.of(0)));
    }
  }

  @Test
  void missingSpecNodeIsRetryableError() throws Exception {
    String yaml =
        "cluster: home\nnodes:\n  pi1: {address: 192.168.1.11}\n  pi2: {address: 192.168.1.12}\n";
    try (JoinTestCluster testCluster = new JoinTestCluster(directory)) {
      testCluster.startAgent("pi1", 11);
      assertEquals(503, bootstrap(testCluster, "/plan", Optional.of(yaml)).status());
      String other = yaml.replace("home", "work");
      assertEquals(409, bootstrap(testCluster, "/plan", Optional.of(other)).status());
    }
  }

  private static Optional<Integer> missing(JoinTestCluster testCluster) {
    return dryRun(testCluster).map(dryRunResult -> dryRunResult.missing().size());
  }

  @Test
  void bootstrapsClusterAndAdmitsFourthNodeAutomatically() throws Exception {
    try (JoinTestCluster testCluster = new JoinTestCluster(directory)) {
      JoinTestCluster.TestAgent[] nodes = bootstrapThreeNodes(testCluster);
      assertMutualAuthentication(testCluster, nodes[1]);

      // The clocks have been set in the meantime.
      testCluster.now.set(Instant.parse("2040-01-01T00:00:00Z"));
      JoinTestCluster.TestAgent pi4 = testCluster.startAgent("pi4", 14);
      eventually("pi4 is admitted: " + pi4.log, pi4::isMember);
      assertEquals(2, testCluster.store.state().orElseThrow().ledger().revision());

      nodes[1].close();
      JoinTestCluster.TestAgent restarted = testCluster.startAgent("pi2", 12);
      assertTrue(restarted.isMember());
      assertMutualAuthentication(testCluster, restarted);
    }
  }

  private static void assertMutualAuthentication(
      JoinTestCluster testCluster, JoinTestCluster.TestAgent pi2) throws IOException {
    ClusterCa ca = ClusterCaRecords.clusterCa(testCluster.store.documents()).orElseThrow();
    TlsIdentity selfSigned = TlsIdentity.selfSigned("pi1");
    TlsIdentity manager =
        selfSigned.withCertificate(
            ca.issue(selfSigned.publicKey(), CertificateRole.MANAGER, "pi1", ClusterCa.NO_EXPIRY),
            ca.certificate());
    InetSocketAddress address = pi2.server.address();
    ExpectedPeer member = new ExpectedPeer.Member(CertificateRole.AGENT, "pi2");
    try (BoundedHttpClient client =
        BoundedHttpClient.tls(address, () -> ClusterTls.of(manager), member)) {
      assertEquals(200, client.get("/v1/node", TIMEOUT).status());
    }
    try (BoundedHttpClient client =
        BoundedHttpClient.tls(
            address, () -> ClusterTls.of(selfSigned), new ExpectedPeer.AnyKey())) {
      assertEquals(403, client.get("/v1/node", TIMEOUT).status());
    }
    ExpectedPeer other = new ExpectedPeer.Member(CertificateRole.AGENT, "pi3");
    try (BoundedHttpClient client =
        BoundedHttpClient.tls(address, () -> ClusterTls.of(manager), other)) {
      assertThrows(UnexpectedPeerException.class, () -> client.get("/v1/node", TIMEOUT));
    }
  }

  @Test
  void doesNotAdmitNodesWithoutValidKey() throws Exception {
    try (JoinTestCluster testCluster = new JoinTestCluster(directory)) {
      bootstrapThreeNodes(testCluster);
      long refusals = RefusalLog.PROCESS.count(RefusalLog.Reason.JOIN);
      JoinTestCluster.TestAgent wrongKeyAgent = testCluster.startAgent("pi5", 15, OTHER, "pi5");
      eventually(
          "the node logs the key mismatch",
          () ->
              wrongKeyAgent.log.stream()
                  .anyMatch(line -> line.contains("differs from this node's join.yml")));
      assertEquals(0, testCluster.admission.pending().size());
      assertTrue(RefusalLog.PROCESS.count(RefusalLog.Reason.JOIN) > refusals);

      JoinTestCluster.TestAgent duplicate =
          testCluster.startAgent("pi2", 12, JoinTestCluster.KEY, "another machine");
      eventually(
          "the duplicate is listed as pending",
          () ->
              testCluster.admission.pending().stream()
                  .anyMatch(each -> each.name().value().equals("pi2")));
      assertEquals(
          duplicate.joinService.key().fingerprint().value(),
          testCluster.admission.pending().getFirst().fingerprint());

      testCluster.now.set(Instant.EPOCH.plus(Duration.ofHours(25)));
      JoinTestCluster.TestAgent late = testCluster.startAgent("pi6", 16);
      eventually(
          "pi6 is pending",
          () ->
              testCluster.admission.pending().stream()
                  .anyMatch(each -> each.name().value().equals("pi6")));
      assertFalse(late.isMember());
      assertEquals(
          new NodeAdmission.Result.Done(),
          testCluster.admission.admit(new NodeName("pi6"), Optional.empty(), "ann"));
      eventually("pi6 has joined after manual admission", late::isMember);
      assertFalse(wrongKeyAgent.isMember());
      assertFalse(duplicate.isMember());
    }
  }

  /** Replays a proof from one connection on another connection with the same key. */
  @Test
  void rejectsReplayedProof() throws Exception {
    try (JoinTestCluster testCluster = new JoinTestCluster(directory)) {
      JoinTestCluster.TestAgent pi1 = testCluster.startAgent("pi1", 11);
      TlsIdentity identity = TlsIdentity.selfSigned("pi9");
      InetSocketAddress address = pi1.server.address();
      JoiningNode candidate =
          new JoiningNode(new NodeName("pi9"), new IpAddress("192.168.1.19"), "m9");
      JoinHello hello =
          new JoinHello(
              JoinTestCluster.HOME,
              JoinTestCluster.KEY.id(),
              candidate,
              Nonce.generate(new Random(1)));
      try (BoundedHttpClient one =
              BoundedHttpClient.tls(
                  address, () -> ClusterTls.of(identity), new ExpectedPeer.AnyKey());
          BoundedHttpClient two =
              BoundedHttpClient.tls(
                  address, () -> ClusterTls.of(identity), new ExpectedPeer.AnyKey())) {
        JoinProof proof = proof(one, identity, hello);
        JoinPoll poll = new JoinPoll(hello, proof, Optional.empty(), Optional.empty());
        JoinDecision replayed = sendPoll(two, poll);
        assertEquals(new JoinDecision.Rejected("invalid join key proof"), replayed);
        assertEquals(replayed, sendPoll(two, poll));
        assertFalse(dryRunYaml(testCluster).contains("pi9"));
        FutureTask<JoinDecision> pending = new FutureTask<>(() -> sendPoll(one, poll));
        Thread.startVirtualThread(pending);
        eventually(
            "the original request is accepted", () -> dryRunYaml(testCluster).contains("pi9"));
        assertFalse(pending.isDone(), "the request must wait for an operator");
      }
    }
  }

  private static JoinProof proof(BoundedHttpClient client, TlsIdentity identity, JoinHello hello)
      throws IOException {
    RemotePeer.Unauthenticated server =
        assertInstanceOf(RemotePeer.Unauthenticated.class, client.peer(TIMEOUT));
    ClientResponse response =
        client.call("POST", "/v1/join", JsonCodec.of(JoinHello.class).write(hello), TIMEOUT);
    JoinChallenge challenge = JsonCodec.of(JoinChallenge.class).read(response.body());
    JoinTranscript transcript =
        new JoinTranscript(
            JoinTestCluster.HOME,
            JoinTranscript.binding(server.exporter()),
            NodePublicKey.of(identity.publicKey()),
            NodePublicKey.of(server.key()),
            hello.nonce(),
            challenge.nonce(),
            hello.node());
    assertEquals(transcript.proof(JoinTestCluster.KEY, JoinSide.SERVER), challenge.proof());
    return transcript.proof(JoinTestCluster.KEY, JoinSide.CLIENT);
  }

  private static JoinDecision sendPoll(BoundedHttpClient client, JoinPoll poll) throws IOException {
    return JsonCodec.of(JoinDecision.class)
        .read(
            client
                .call("POST", "/v1/join/proof", JsonCodec.of(JoinPoll.class).write(poll), TIMEOUT)
                .body());
  }
}
