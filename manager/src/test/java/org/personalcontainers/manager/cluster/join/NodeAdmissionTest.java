package org.personalcontainers.manager.cluster.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.cluster.JoinKeyList;
import org.personalcontainers.core.api.cluster.NodeList;
import org.personalcontainers.core.spec.JoinKey;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.value.AgentAddress;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.CommitResult;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.transport.join.ForwardedJoin;
import org.personalcontainers.transport.join.JoinDecision;
import org.personalcontainers.transport.join.JoinProof;
import org.personalcontainers.transport.join.JoinSide;

class NodeAdmissionTest extends AdmissionFixture {
  @Test
  void validKeyAdmitsNodeAndUpdatesSpec() throws Exception {
    JoinDecision.Admitted admitted =
        assertInstanceOf(JoinDecision.Admitted.class, admission.poll(pi4.poll(KEY)));
    assertEquals(PI4, admitted.admission().name());
    assertEquals(
        pi4.node().address(),
        Optional.ofNullable(store.state().orElseThrow().spec().nodes().get(PI4))
            .orElseThrow()
            .address());
    assertEquals(2, revision());
    assertTrue(
        store.documents().keySet().stream().anyMatch(name -> name.value().equals("history/2")));
    assertInstanceOf(JoinDecision.Admitted.class, admission.poll(pi4.poll(KEY)));
    assertEquals(2, revision());
  }

  @Test
  void countsKeyUseInSameCommit() throws Exception {
    JoinKeyRepository.CreateResult.Created once =
        assertInstanceOf(
            JoinKeyRepository.CreateResult.Created.class,
            keys.create(new JoinKeyList.CreateRequest(Optional.empty(), Optional.of(1))));
    JoinTestNode pi5 = JoinTestNode.of("pi5", 15);
    assertInstanceOf(JoinDecision.Admitted.class, admission.poll(pi4.poll(once.key())));
    assertInstanceOf(JoinDecision.Pending.class, admission.poll(pi5.poll(once.key())));
    assertEquals("pi5", admission.pending().getFirst().name().value());
    assertInstanceOf(JoinDecision.Admitted.class, admission.poll(pi4.poll(once.key())));
    assertEquals(
        JoinKeyList.State.EXHAUSTED,
        keys.list().stream()
            .filter(key -> key.id().equals(once.key().id()))
            .findFirst()
            .orElseThrow()
            .state());
  }

  /** All requests arrived before any was admitted, and pi4 sent its request to two nodes. */
  @Test
  void lastKeyUseAdmitsOneOfConcurrentRequests() {
    JoinKeyRepository.CreateResult.Created once =
        assertInstanceOf(
            JoinKeyRepository.CreateResult.Created.class,
            keys.create(new JoinKeyList.CreateRequest(Optional.empty(), Optional.of(1))));
    Optional<JoinKeyRecord> key =
        keys.find(once.key().id()).map(JoinKeyRepository.StoredKey::record);
    JoinTestNode pi5 = JoinTestNode.of("pi5", 15);
    assertEquals(new CommitResult.Committed(), store.change(admitChange(pi4, key)));
    assertEquals(
        new CommitResult.Rejected("the join key has reached its usage limit"),
        store.change(admitChange(pi5, key)));
    assertEquals(new CommitResult.Committed(), store.change(admitChange(pi4, key)));
    assertEquals(2, revision());
  }

  private AdmitNodeChange admitChange(JoinTestNode machine, Optional<JoinKeyRecord> key) {
    return new AdmitNodeChange(store, now::get, machine.node(), machine.key(), key, "join");
  }

  @Test
  void expiredKeyWaitsForOperator() throws Exception {
    now.set(Instant.EPOCH.plus(Duration.ofHours(25)));
    NodeAdmission longPolling = newAdmission(Duration.ofSeconds(20));
    var poll = CompletableFuture.supplyAsync(() -> poll(longPolling, pi4.poll(KEY)));
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
    while (longPolling.pending().isEmpty() && System.nanoTime() < end) {
      Thread.onSpinWait();
    }
    assertEquals(pi4.key().fingerprint().value(), longPolling.pending().getFirst().fingerprint());
    assertEquals(NodeList.Cause.JOIN_KEY_EXPIRED, longPolling.pending().getFirst().cause());
    assertEquals("the join key has expired", longPolling.pending().getFirst().reason());
    assertEquals(
        new NodeAdmission.Result.NoJoinRequest(),
        longPolling.admit(new NodeName("pi9"), Optional.empty(), "ann"));
    assertEquals(new NodeAdmission.Result.Done(), longPolling.admit(PI4, Optional.empty(), "ann"));
    assertInstanceOf(JoinDecision.Admitted.class, poll.get(10, TimeUnit.SECONDS));
    assertEquals(List.of(), longPolling.pending());
  }

  private static JoinDecision poll(NodeAdmission admission, ForwardedJoin request) {
    try {
      return admission.poll(request);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void rejectsAndListsNodeWithMembersName() throws Exception {
    assertInstanceOf(JoinDecision.Admitted.class, admission.poll(pi4.poll(KEY)));
    JoinTestNode other = JoinTestNode.of("pi4", 14);
    assertInstanceOf(JoinDecision.Rejected.class, admission.poll(other.poll(KEY)));
    assertEquals(other.key().fingerprint().value(), admission.pending().getFirst().fingerprint());
    assertInstanceOf(
        NodeAdmission.Result.Rejected.class, admission.admit(PI4, Optional.empty(), "ann"));
    assertEquals(2, revision());
  }

  /** This keeps the node from bootstrapping a second cluster. */
  @Test
  void rejectionNamesExistingCluster() throws Exception {
    Optional<ClusterName> home = Optional.of(JoinTestNode.HOME);
    JoinTestNode replacement = JoinTestNode.of("pi4", 14);
    admission.poll(pi4.poll(KEY));
    assertEquals(home, assertRejected(replacement).cluster());
    now.set(Instant.EPOCH.plus(Duration.ofHours(25)));
    JoinDecision late = admission.poll(JoinTestNode.of("pi5", 15).poll(KEY));
    assertEquals(home, assertInstanceOf(JoinDecision.Pending.class, late).cluster());
    store.loseLeader();
    assertEquals(home, assertRejected(replacement).cluster());
    assertEquals(Optional.empty(), assertRejected(pi4).cluster());
  }

  private JoinDecision.Rejected assertRejected(JoinTestNode machine) throws InterruptedException {
    return assertInstanceOf(JoinDecision.Rejected.class, admission.poll(machine.poll(KEY)));
  }

  @Test
  void operatorReplacesMember() throws Exception {
    assertInstanceOf(JoinDecision.Admitted.class, admission.poll(pi4.poll(KEY)));
    assertEquals(
        new NodeAdmission.Result.NoJoinRequest(), admission.replace(PI4, Optional.empty(), "ann"));
    JoinTestNode replacement = JoinTestNode.of("pi4", 14);
    assertInstanceOf(JoinDecision.Rejected.class, admission.poll(replacement.poll(KEY)));
    assertEquals(new NodeAdmission.Result.Done(), admission.replace(PI4, Optional.empty(), "ann"));
    assertInstanceOf(JoinDecision.Admitted.class, admission.poll(replacement.poll(KEY)));
    assertEquals(List.of(), admission.pending());
    assertInstanceOf(JoinDecision.Rejected.class, admission.poll(pi4.poll(KEY)));
    assertEquals(2, revision());
  }

  @Test
  void revokesReplacedKeyUntilItIsAdmittedAgain() throws Exception {
    JoinTestNode replacement = JoinTestNode.of("pi4", 14);
    admission.poll(pi4.poll(KEY));
    admission.poll(replacement.poll(KEY));
    assertEquals(new NodeAdmission.Result.Done(), admission.replace(PI4, Optional.empty(), "ann"));
    assertTrue(isRevoked(pi4) && !isRevoked(replacement));
    assertInstanceOf(JoinDecision.Admitted.class, admission.poll(replacement.poll(KEY)));
    admission.poll(pi4.poll(KEY));
    assertEquals(new NodeAdmission.Result.Done(), admission.replace(PI4, Optional.empty(), "ann"));
    assertTrue(isRevoked(replacement) && !isRevoked(pi4));
    JoinTestNode renamed = new JoinTestNode(JoinTestNode.of("pi5", 15).node(), replacement.key());
    assertInstanceOf(JoinDecision.Pending.class, admission.poll(renamed.poll(KEY)));
    assertEquals(
        new NodeAdmission.Result.Done(),
        admission.admit(new NodeName("pi5"), Optional.empty(), "ann"));
    assertInstanceOf(JoinDecision.Admitted.class, admission.poll(renamed.poll(KEY)));
    assertTrue(!isRevoked(replacement) && !isRevoked(pi4));
  }

  @Test
  void removalFreesNameAndRevokesKey() throws Exception {
    admission.poll(pi4.poll(KEY));
    remove(PI4);
    assertTrue(isRevoked(pi4));
    assertInstanceOf(JoinDecision.Pending.class, admission.poll(pi4.poll(KEY)));
    JoinTestNode replacement = JoinTestNode.of("pi4", 14);
    assertInstanceOf(JoinDecision.Admitted.class, admission.poll(replacement.poll(KEY)));
    assertTrue(isRevoked(pi4) && !isRevoked(replacement));
  }

  private void remove(NodeName node) {
    store.change(state ->
        new StateChangeRequest.Proposal.Accepted(
            withoutNode(state, node).withoutNode(node),
            AdmissionRevocation.writes(store.documents(), node)));
  }

  private static ClusterState withoutNode(ClusterState state, NodeName node) {
    TreeMap<NodeName, NodeSpec> nodes = new TreeMap<>(state.spec().nodes());
    nodes.remove(node);
    return state.withSpec(state.spec().withNodes(nodes));
  }

  /** The operator deleted a dead node from cluster.yml. */
  @Test
  void nodeMissingFromSpecMustBeRemovedToFreeName() throws Exception {
    admission.poll(pi4.poll(KEY));
    store.change(state -> new StateChangeRequest.Proposal.Accepted(withoutNode(state, PI4)));
    JoinTestNode replacement = JoinTestNode.of("pi4", 14);
    String reason = assertRejected(replacement).reason();
    assertTrue(reason.endsWith("run: pcctl node rm pi4"), reason);
    remove(PI4);
    assertInstanceOf(JoinDecision.Admitted.class, admission.poll(replacement.poll(KEY)));
  }

  @Test
  void doesNotRevokeKeySharedWithAnotherMember() throws Exception {
    JoinTestNode clone = new JoinTestNode(JoinTestNode.of("pi5", 15).node(), pi4.key());
    assertInstanceOf(JoinDecision.Admitted.class, admission.poll(pi4.poll(KEY)));
    assertInstanceOf(JoinDecision.Admitted.class, admission.poll(clone.poll(KEY)));
    admission.poll(JoinTestNode.of("pi5", 15).poll(KEY));
    assertEquals(
        new NodeAdmission.Result.Done(),
        admission.replace(new NodeName("pi5"), Optional.empty(), "ann"));
    assertTrue(!isRevoked(pi4));
  }

  private boolean isRevoked(JoinTestNode machine) {
    return RevocationList.of(store.documents()).contains(machine.key().fingerprint());
  }

  @Test
  void rejectsReplacementAtOtherAddress() throws Exception {
    assertInstanceOf(JoinDecision.Admitted.class, admission.poll(pi4.poll(KEY)));
    assertInstanceOf(
        JoinDecision.Rejected.class, admission.poll(JoinTestNode.of("pi4", 15).poll(KEY)));
    assertInstanceOf(
        NodeAdmission.Result.Rejected.class, admission.replace(PI4, Optional.empty(), "ann"));
    assertInstanceOf(JoinDecision.Admitted.class, admission.poll(pi4.poll(KEY)));
  }

  @Test
  void rejectsReplacementOfNonMember() throws Exception {
    now.set(Instant.EPOCH.plus(Duration.ofHours(25)));
    assertInstanceOf(JoinDecision.Pending.class, admission.poll(pi4.poll(KEY)));
    assertInstanceOf(
        NodeAdmission.Result.Rejected.class, admission.replace(PI4, Optional.empty(), "ann"));
  }

  @Test
  void invalidProofRevealsNothing() throws Exception {
    JoinKey unknown = JoinTestNode.joinKey("seventeen others!");
    assertEquals(NodeAdmission.INVALID_PROOF, admission.poll(pi4.poll(unknown)));
    assertEquals(
        NodeAdmission.INVALID_PROOF, admission.poll(pi4.poll(KEY, new JoinProof("00".repeat(32)))));
    JoinProof serverProof = pi4.transcript().proof(KEY, JoinSide.SERVER);
    assertEquals(NodeAdmission.INVALID_PROOF, admission.poll(pi4.poll(KEY, serverProof)));
    JoinProof clientProof = pi4.transcript().proof(KEY, JoinSide.CLIENT);
    assertEquals(
        NodeAdmission.INVALID_PROOF,
        admission.poll(JoinTestNode.of("pi4", 14).poll(KEY, clientProof)));
    assertEquals(List.of(), admission.pending());
    ForwardedJoin.Hello hello = new ForwardedJoin.Hello(pi4.hello(KEY), pi4.transcript());
    assertEquals(Optional.of(serverProof), admission.challenge(hello));
    ForwardedJoin.Hello unknownHello =
        new ForwardedJoin.Hello(pi4.hello(unknown), pi4.transcript());
    assertEquals(Optional.empty(), admission.challenge(unknownHello));
    assertEquals(1, revision());
  }

  @Test
  void rejectsRevokedKey() throws Exception {
    assertEquals(new JoinKeyRepository.RevokeResult.Done(), keys.revoke(KEY.id()));
    assertEquals(
        new JoinDecision.Rejected(
            "the join key was revoked: put a new key in join.yml (see pcctl cluster key)",
            Optional.of(JoinTestNode.HOME)),
        admission.poll(pi4.poll(KEY)));
    assertEquals(
        new JoinKeyRepository.RevokeResult.NoSuchKey(),
        keys.revoke(JoinTestNode.joinKey("seventeen others!").id()));
  }

  @Test
  void rejectsJoinThatMakesSpecInvalid() throws Exception {
    JoinTestNode sameAddress = JoinTestNode.of("pi5", 11);
    JoinDecision.Rejected rejected =
        assertInstanceOf(JoinDecision.Rejected.class, admission.poll(sameAddress.poll(KEY)));
    assertTrue(rejected.reason().contains("192.168.1.11"), rejected.reason());
    assertEquals(1, revision());
    assertEquals(1, admission.pending().size());
  }

  @Test
  void followerRedirectsToLeader() throws Exception {
    store.follow("pi1");
    assertEquals(
        new JoinDecision.Redirect(AgentAddress.parse("192.168.1.11")),
        admission.poll(pi4.poll(KEY)));
    assertEquals(1, revision());
  }
}
