package org.personalcontainers.agent.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.spec.JoinKey;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.identity.TlsChannelBinding;
import org.personalcontainers.transport.join.AddressedAdmission;
import org.personalcontainers.transport.join.AdmissionDelivery;
import org.personalcontainers.transport.join.BootstrapClaimResponse;
import org.personalcontainers.transport.join.BootstrapReservationResult;
import org.personalcontainers.transport.join.JoinAdmission;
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

class JoinProtocolTest {
  private static final JoinKey OTHER_KEY =
      JoinKey.of("seventeen others!".getBytes(StandardCharsets.US_ASCII));
  private static final JoiningNode PI4 =
      new JoiningNode(new NodeName("pi4"), new IpAddress("192.168.1.14"), "m4");

  @TempDir private Path directory;

  static void eventually(String description, BooleanSupplier condition) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
    while (!condition.getAsBoolean()) {
      assertTrue(System.nanoTime() < deadline, description);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
    }
  }

  private FakeJoinNetwork.Node[] threeNodes(FakeJoinNetwork network) throws IOException {
    FakeJoinNetwork.Node[] nodes = new FakeJoinNetwork.Node[3];
    for (int i = 0; i < nodes.length; i++) {
      nodes[i] = network.addNode("pi" + (i + 1), FakeJoinNetwork.KEY, "pi1", "pi2", "pi3");
    }
    return nodes;
  }

  private static void startAndAwaitRequests(FakeJoinNetwork.Node... nodes) {
    for (FakeJoinNetwork.Node node : nodes) {
      node.startJoining();
    }
    for (FakeJoinNetwork.Node node : nodes) {
      eventually(
          "join requests from all other nodes",
          () -> node.pendingNames().size() == nodes.length - 1);
    }
  }

  private static JoinAdmission admission(FakeJoinNetwork.Node node) {
    Optional<Nonce> claim =
        node.membership.state() instanceof MembershipState.Claimed(var held)
            ? Optional.of(held.nonce())
            : Optional.empty();
    return new JoinAdmission(
        FakeJoinNetwork.HOME, new ClusterId("c1"), node.name, "certificate", "ca", claim);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4})
  void admitsThreeNodesOverLossyNetwork(int seed) throws Exception {
    try (FakeJoinNetwork network = new FakeJoinNetwork(directory, seed, seed == 0 ? 0 : 2)) {
      FakeJoinNetwork.Node[] nodes = threeNodes(network);
      startAndAwaitRequests(nodes);
      assertEquals(List.of("pi2", "pi3"), nodes[0].pendingNames());
      assertEquals(
          new BootstrapReservationResult.AllGranted(), nodes[0].claim(nodes), "seed " + seed);
      for (FakeJoinNetwork.Node node : nodes) {
        assertInstanceOf(MembershipState.Claimed.class, node.membership.state());
      }
      assertEquals(new AdmissionDelivery.Joined(), nodes[0].membership.admit(admission(nodes[0])));
      for (int i = 1; i < nodes.length; i++) {
        AddressedAdmission delivery =
            new AddressedAdmission(nodes[i].key.fingerprint(), admission(nodes[i]));
        assertEquals(new AdmissionDelivery.Queued(), nodes[0].pendingNodes.admit(delivery));
        FakeJoinNetwork.Node node = nodes[i];
        eventually("seed " + seed, () -> node.membership.state() instanceof MembershipState.Member);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {11, 12, 13, 14})
  void grantsExactlyOneOfTwoConcurrentClaims(int seed) throws Exception {
    try (FakeJoinNetwork network = new FakeJoinNetwork(directory, seed, 1);
        var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      FakeJoinNetwork.Node[] nodes = threeNodes(network);
      startAndAwaitRequests(nodes);
      var one = CompletableFuture.supplyAsync(() -> claim(nodes[1], nodes), threads);
      var two = CompletableFuture.supplyAsync(() -> claim(nodes[2], nodes), threads);
      List<BootstrapReservationResult> outcomes = List.of(one.get(), two.get());
      assertEquals(
          1,
          outcomes.stream().filter(BootstrapReservationResult.AllGranted.class::isInstance).count(),
          "seed " + seed + ": " + outcomes);
      BootstrapReservationResult.Denied denied =
          outcomes.stream()
              .filter(BootstrapReservationResult.Denied.class::isInstance)
              .map(BootstrapReservationResult.Denied.class::cast)
              .findFirst()
              .orElseThrow();
      assertEquals(new NodeName("pi1"), denied.node());
      BootstrapClaimResponse.AlreadyClaimed alreadyClaimed =
          assertInstanceOf(BootstrapClaimResponse.AlreadyClaimed.class, denied.response());
      String winner =
          outcomes.getFirst() instanceof BootstrapReservationResult.AllGranted ? "pi2" : "pi3";
      assertEquals(winner, alreadyClaimed.by().value());
    }
  }

  private static BootstrapReservationResult claim(
      FakeJoinNetwork.Node by, FakeJoinNetwork.Node[] all) {
    try {
      return by.claim(all);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void releasesClaimsWhenANodeBelongsToAnotherCluster() throws Exception {
    try (FakeJoinNetwork network = new FakeJoinNetwork(directory, 21, 0)) {
      FakeJoinNetwork.Node[] nodes = threeNodes(network);
      startAndAwaitRequests(nodes);
      assertEquals(new AdmissionDelivery.Joined(), nodes[2].membership.admit(admission(nodes[2])));
      assertEquals(
          new BootstrapReservationResult.Denied(
              new NodeName("pi3"),
              new BootstrapClaimResponse.AlreadyMember(FakeJoinNetwork.HOME, new ClusterId("c1"))),
          nodes[2].claim(nodes));
      for (int i = 0; i < 2; i++) {
        FakeJoinNetwork.Node node = nodes[i];
        eventually("free", () -> node.membership.state() instanceof MembershipState.Free);
      }
    }
  }

  @Test
  void nodeWithoutIdentityAsksItsOwnManager() throws Exception {
    try (FakeJoinNetwork network = new FakeJoinNetwork(directory, 22, 0)) {
      FakeJoinNetwork.Node pi1 = network.addNode("pi1", FakeJoinNetwork.KEY, "pi1");
      pi1.alwaysDecide(new JoinDecision.Admitted(admission(pi1)));
      pi1.startJoining();
      assertEquals(JoinClient.Progress.FINISHED, pi1.client.await(Duration.ofSeconds(30)));
    }
  }

  @Test
  void stopsRequestingAfterLocalAdmission() throws Exception {
    try (FakeJoinNetwork network = new FakeJoinNetwork(directory, 22, 0)) {
      FakeJoinNetwork.Node pi1 = network.addNode("pi1", FakeJoinNetwork.KEY, "pi1", "pi2");
      network
          .addNode("pi2", FakeJoinNetwork.KEY, "pi1")
          .alwaysDecide(new JoinDecision.Rejected("rejected"));
      pi1.startJoining();
      assertEquals(new AdmissionDelivery.Joined(), pi1.membership.admit(admission(pi1)));
      assertEquals(JoinClient.Progress.FINISHED, pi1.client.await(Duration.ofSeconds(30)));
    }
  }

  @Test
  void retriesUntilAddressAndServerAreAvailable() throws Exception {
    try (FakeJoinNetwork network = new FakeJoinNetwork(directory, 31, 0)) {
      FakeJoinNetwork.Node late = network.addNode("pi4", FakeJoinNetwork.KEY, "pi1");
      late.withoutAddressFor(3);
      late.startJoining();
      eventually("the failure is logged", () -> late.messages.size() == 2);
      assertEquals("join request to pi1: this node has no address yet", late.messages.getFirst());
      assertEquals("join request to pi1: connection refused", late.messages.getLast());
      FakeJoinNetwork.Node target = network.addNode("pi1", FakeJoinNetwork.KEY, "pi1");
      eventually("the join request arrives", () -> target.pendingNames().equals(List.of("pi4")));
    }
  }

  @Test
  void rejectsWrongJoinKey() throws Exception {
    try (FakeJoinNetwork network = new FakeJoinNetwork(directory, 41, 0)) {
      FakeJoinNetwork.Node target = network.addNode("pi1", FakeJoinNetwork.KEY, "pi1");
      FakeJoinNetwork.Node wrong = network.addNode("pi4", OTHER_KEY, "pi1");
      wrong.startJoining();
      eventually("the failure is logged", () -> !wrong.messages.isEmpty());
      assertEquals(
          "join request to pi1: the server's join key or cluster name differs from this node's"
              + " join.yml",
          wrong.messages.getFirst());
      assertEquals(List.of(), target.pendingNames());
    }
  }

  @Test
  void reportsKeyMismatchUntilServerHasSameJoinFile() throws Exception {
    try (FakeJoinNetwork network = new FakeJoinNetwork(directory, 42, 0)) {
      JoinClient client = network.addNode("pi1", FakeJoinNetwork.KEY, "pi2").client;
      network.addNode("pi2", OTHER_KEY, "pi2");
      client.start(List.of(FakeJoinNetwork.contact("pi2")));
      eventually("the keys differ", () -> client.hasKeyMismatch(FakeJoinNetwork.contact("pi2")));
      network.addNode("pi2", FakeJoinNetwork.KEY, "pi2");
      eventually("the keys match", () -> !client.hasKeyMismatch(FakeJoinNetwork.contact("pi2")));
    }
  }

  /** A client without the key cannot distinguish a known key id from an unknown one. */
  @Test
  void hidesWhetherServerKnowsAKey() throws Exception {
    try (FakeJoinNetwork network = new FakeJoinNetwork(directory, 42, 0)) {
      FakeJoinNetwork.Node target = network.addNode("pi1", FakeJoinNetwork.KEY, "pi1");
      TlsChannelBinding exporter = new TlsChannelBinding(new byte[32]);
      NodePublicKey clientKey = FakeJoinNetwork.newKey();
      JoinHello known =
          new JoinHello(
              FakeJoinNetwork.HOME, FakeJoinNetwork.KEY.id(), PI4, Nonce.generate(new Random(1)));
      JoinHello unknown =
          new JoinHello(FakeJoinNetwork.HOME, OTHER_KEY.id(), PI4, Nonce.generate(new Random(1)));
      JoinChallenge one = target.server.challenge(known, clientKey, exporter, Assertions::fail);
      AtomicBoolean reported = new AtomicBoolean();
      JoinChallenge two =
          target.server.challenge(unknown, clientKey, exporter, () -> reported.set(true));
      assertTrue(reported.get(), "an unknown key must be reported");
      assertEquals(one.nonce(), two.nonce());
      assertFalse(one.proof().equals(two.proof()));
      JoinProof guess = new JoinProof("00".repeat(32));
      JoinDecision first = poll(target, known, guess, clientKey, exporter);
      JoinDecision second = poll(target, unknown, guess, clientKey, exporter);
      assertEquals(first, second);
      assertEquals(JoinServer.INVALID_PROOF, first);
    }
  }

  private static JoinDecision poll(
      FakeJoinNetwork.Node target,
      JoinHello hello,
      JoinProof proof,
      NodePublicKey key,
      TlsChannelBinding exporter)
      throws InterruptedException {
    JoinPoll poll = new JoinPoll(hello, proof, Optional.empty(), Optional.empty());
    return target.server.poll(poll, key, exporter);
  }

  @Test
  void bindsProofToConnectionAndClientKey() throws Exception {
    try (FakeJoinNetwork network = new FakeJoinNetwork(directory, 43, 0)) {
      FakeJoinNetwork.Node target = network.addNode("pi1", FakeJoinNetwork.KEY, "pi1");
      NodePublicKey key = FakeJoinNetwork.newKey();
      TlsChannelBinding exporter =
          new TlsChannelBinding("one connection".getBytes(StandardCharsets.US_ASCII));
      JoinHello hello =
          new JoinHello(
              FakeJoinNetwork.HOME, FakeJoinNetwork.KEY.id(), PI4, Nonce.generate(new Random(1)));
      JoinChallenge challenge = target.server.challenge(hello, key, exporter, () -> {});
      JoinTranscript transcript =
          new JoinTranscript(
              FakeJoinNetwork.HOME,
              JoinTranscript.binding(exporter),
              key,
              target.key,
              hello.nonce(),
              challenge.nonce(),
              PI4);
      JoinProof proof = transcript.proof(FakeJoinNetwork.KEY, JoinSide.CLIENT);
      TlsChannelBinding other =
          new TlsChannelBinding("another one".getBytes(StandardCharsets.US_ASCII));
      assertEquals(JoinServer.INVALID_PROOF, poll(target, hello, proof, key, other));
      assertEquals(
          JoinServer.INVALID_PROOF, poll(target, hello, proof, FakeJoinNetwork.newKey(), exporter));
      assertEquals(JoinServer.INVALID_PROOF, poll(target, hello, challenge.proof(), key, exporter));
      assertEquals(List.of(), target.pendingNames());
      assertInstanceOf(JoinDecision.Pending.class, poll(target, hello, proof, key, exporter));
      assertEquals(List.of("pi4"), target.pendingNames());
    }
  }

  @Test
  void limitsPendingNodes() throws Exception {
    PendingNodes pendingNodes = new PendingNodes(System::nanoTime);
    JoinHello hello =
        new JoinHello(
            FakeJoinNetwork.HOME, FakeJoinNetwork.KEY.id(), PI4, Nonce.generate(new Random(1)));
    JoinPoll poll =
        new JoinPoll(hello, new JoinProof("00".repeat(32)), Optional.empty(), Optional.empty());
    for (int i = 0; i < PendingNodes.MAX_NODES; i++) {
      assertInstanceOf(
          JoinDecision.Pending.class,
          pendingNodes.poll(FakeJoinNetwork.newKey(), poll, Duration.ZERO));
    }
    assertInstanceOf(
        JoinDecision.Rejected.class,
        pendingNodes.poll(FakeJoinNetwork.newKey(), poll, Duration.ZERO));
    assertEquals(PendingNodes.MAX_NODES, pendingNodes.all().size());
  }

  @Test
  void reportsUnreachableNodeAndReleasesClaims()
      throws InterruptedException, ExecutionException, IOException {
    try (FakeJoinNetwork network = new FakeJoinNetwork(directory, 51, 0)) {
      FakeJoinNetwork.Node pi1 = network.addNode("pi1", FakeJoinNetwork.KEY, "pi1");
      FakeJoinNetwork.Node pi2 = network.addNode("pi2", FakeJoinNetwork.KEY, "pi1");
      assertEquals(
          new BootstrapReservationResult.Unreachable(new NodeName("pi2")), pi1.claim(pi1, pi2));
      assertInstanceOf(MembershipState.Free.class, pi1.membership.state());
    }
  }
}
