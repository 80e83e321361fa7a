package org.personalcontainers.agent.join;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.api.cluster.BootstrapMessages;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.spec.JoinFile;
import org.personalcontainers.core.value.AgentAddress;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.join.AdmissionDelivery;
import org.personalcontainers.transport.join.JoinAdmission;
import org.personalcontainers.transport.join.JoinCandidate;
import org.personalcontainers.transport.join.JoinHello;
import org.personalcontainers.transport.join.JoinPoll;
import org.personalcontainers.transport.join.JoinProof;
import org.personalcontainers.transport.join.JoiningNode;
import org.personalcontainers.transport.join.NodePublicKey;
import org.personalcontainers.transport.join.Nonce;
import org.personalcontainers.transport.join.PreBootstrapState;

/** Tests the endpoints on pi1 before a cluster exists. */
class LocalJoinEndpointsTest {
  private static final IpAddress PI2 = new IpAddress("192.168.1.12");

  @TempDir private Path directory;

  private final PendingNodes pendingNodes = new PendingNodes(System::nanoTime);
  private final Map<AgentAddress, NodePublicKey> serverKeys = new HashMap<>();
  private final Set<AgentAddress> keyMismatches = new HashSet<>();
  private final List<String> statusCalls = new ArrayList<>();
  private Optional<String> existingClusterConflict = Optional.empty();

  private record Pi1(
      Optional<JoinFile> joinFile,
      JoinCandidate self,
      Map<AgentAddress, NodePublicKey> serverKeys,
      Set<AgentAddress> keyMismatches,
      Optional<String> existingClusterConflict,
      List<String> statusCalls)
      implements LocalJoinEndpoints.LocalNode {
    @Override
    public JoiningNode joiningNode() {
      return self.node();
    }

    @Override
    public JoinCandidate asCandidate() {
      statusCalls.add("collected");
      return self;
    }

    @Override
    public void prefetchStatus() {
      statusCalls.add("prefetched");
    }

    @Override
    public Optional<NodePublicKey> serverKeyAt(AgentAddress contact) {
      return Optional.ofNullable(serverKeys.get(contact));
    }

    @Override
    public boolean hasKeyMismatch(AgentAddress contact) {
      return keyMismatches.contains(contact);
    }
  }

  private static JoiningNode node(String name, int lastOctet) {
    return new JoiningNode(
        new NodeName(name), new IpAddress("192.168.1." + lastOctet), "machine" + lastOctet);
  }

  private NodePublicKey requestJoin(String name, int lastOctet) throws InterruptedException {
    NodePublicKey key = FakeJoinNetwork.newKey();
    Nonce nonce = Nonce.generate(new Random(lastOctet));
    JoinHello hello =
        new JoinHello(FakeJoinNetwork.HOME, FakeJoinNetwork.KEY.id(), node(name, lastOctet), nonce);
    JoinProof proof = new JoinProof("00".repeat(32));
    pendingNodes.poll(
        key, new JoinPoll(hello, proof, Optional.empty(), Optional.empty()), Duration.ZERO);
    return key;
  }

  /** Returns the missing nodes among those that join.yml lists. */
  private List<String> missing(String... managers) throws Exception {
    return missingNodes(managers).stream().map(BootstrapMessages.MissingNode::contact).toList();
  }

  private List<BootstrapMessages.MissingNode> missingNodes(String... managers) throws Exception {
    return preBootstrapState(managers).missing();
  }

  /** Returns the response that the manager on pi1 gets. */
  private PreBootstrapState preBootstrapState(String... managers) throws Exception {
    return endpoints(managers).candidates();
  }

  private LocalJoinEndpoints endpoints(String... managers) throws IOException {
    List<AgentAddress> contacts = Arrays.stream(managers).map(AgentAddress::parse).toList();
    JoinCandidate self =
        new JoinCandidate(
            node("pi1", 11), FakeJoinNetwork.newKey(), Duration.ZERO, Optional.empty());
    JoinFile joinFile = new JoinFile(FakeJoinNetwork.HOME, FakeJoinNetwork.KEY, contacts);
    MembershipStore membership = loadMembership();
    BootstrapNodeReserver proposer =
        new BootstrapNodeReserver(
            self.key().fingerprint(), membership, pendingNodes, Duration.ofSeconds(1));
    return new LocalJoinEndpoints(
        self.key().fingerprint(),
        membership,
        pendingNodes,
        proposer,
        new Pi1(
            Optional.of(joinFile),
            self,
            serverKeys,
            keyMismatches,
            existingClusterConflict,
            statusCalls));
  }

  private MembershipStore loadMembership() throws IOException {
    return MembershipStore.load(
        directory.resolve("membership.json"), System::nanoTime, admitted -> {});
  }

  /** Returns the response that pcctl gets. */
  private BootstrapMessages.Candidates joinRequests() throws Exception {
    return endpoints("pi1").joinRequests(() -> List.of(PI2));
  }

  /** On a node without a manager, pcctl uses this to point the user to one. */
  @Test
  void memberReportsItsManagers() throws Exception {
    assertEquals(Optional.empty(), joinRequests().membership());
    ClusterId id = new ClusterId("c1");
    NodeName pi1 = new NodeName("pi1");
    JoinAdmission admission =
        new JoinAdmission(FakeJoinNetwork.HOME, id, pi1, "certificate", "ca", Optional.empty());
    assertEquals(new AdmissionDelivery.Joined(), loadMembership().admit(admission));
    assertEquals(
        Optional.of(new BootstrapMessages.Membership(FakeJoinNetwork.HOME, List.of(PI2))),
        joinRequests().membership());
  }

  /** The manager requests the status as soon as it has started. */
  @Test
  void listingJoinRequestsPrefetchesStatus() throws Exception {
    assertEquals(new IpAddress("192.168.1.11"), joinRequests().address());
    assertEquals(List.of("prefetched"), statusCalls);
  }

  @Test
  void skipsPrefetchWhenBootstrapIsBlocked() throws Exception {
    existingClusterConflict = Optional.of("cluster home already exists");
    assertEquals(existingClusterConflict, joinRequests().obstacle());
    assertEquals(List.of(), statusCalls);
  }

  @Test
  void reportsExistingClusterAsBootstrapBlocker() throws Exception {
    assertEquals(Optional.empty(), preBootstrapState("pi1.local").obstacle());
    existingClusterConflict = Optional.of("cluster home already exists");
    assertEquals(existingClusterConflict, preBootstrapState("pi1.local").obstacle());
  }

  @Test
  void reportsListedNodesWithoutJoinRequestAsMissing() throws Exception {
    requestJoin("pi2", 12);
    assertEquals(
        List.of("pi3.local", "192.168.1.13"),
        missing("pi1.local", "192.168.1.11", "pi2", "192.168.1.12", "pi3.local", "192.168.1.13"));
    requestJoin("pi3", 13);
    assertEquals(List.of(), missing("pi1.local", "pi3.local", "192.168.1.13"));
  }

  @Test
  void doesNotMatchNamesByPrefix() throws Exception {
    requestJoin("pi2", 12);
    assertEquals(
        List.of("pi20.local", "192.168.1.120"),
        missing("pi2.local", "pi20.local", "192.168.1.120"));
  }

  @Test
  void matchesAliasByKey() throws Exception {
    AgentAddress alias = AgentAddress.parse("storage.example.org");
    NodePublicKey pi2 = requestJoin("pi2", 12);
    serverKeys.put(alias, FakeJoinNetwork.newKey());
    assertEquals(List.of("storage.example.org"), missing("storage.example.org"));
    serverKeys.put(alias, pi2);
    assertEquals(List.of(), missing("storage.example.org"));
  }

  @Test
  void distinguishesUnreachableFromReachableNodes() throws Exception {
    serverKeys.put(AgentAddress.parse("pi3.local"), FakeJoinNetwork.newKey());
    assertEquals(
        List.of(
            new BootstrapMessages.MissingNode(
                "203.0.113.11", BootstrapMessages.MissingReason.UNREACHABLE, Optional.empty()),
            new BootstrapMessages.MissingNode(
                "pi3.local", BootstrapMessages.MissingReason.REACHABLE, Optional.empty())),
        missingNodes("pi1.local", "203.0.113.11", "pi3.local"));
  }

  /** The reason stays the same as for any reachable node, and the detail is added. */
  @Test
  void reportsKeyMismatch() throws Exception {
    AgentAddress pi2 = AgentAddress.parse("pi2.local");
    serverKeys.put(pi2, FakeJoinNetwork.newKey());
    keyMismatches.add(pi2);
    BootstrapMessages.MissingNode missing = missingNodes("pi1.local", "pi2.local").getFirst();
    assertEquals(BootstrapMessages.MissingReason.REACHABLE, missing.reason());
    assertEquals(
        Optional.of(
            "it is reachable, but did not prove that it has the same join key and cluster name;"
                + " compare its join.yml with this node's"),
        missing.detail());
  }

  @Test
  void expectsNoNodesWhenJoinFileOmitsThisNode() throws Exception {
    BootstrapMessages.MissingNode pi2 =
        new BootstrapMessages.MissingNode(
            "pi2.local", BootstrapMessages.MissingReason.NOT_A_CONTACT, Optional.empty());
    assertEquals(List.of(pi2), missingNodes("pi2.local"));
    serverKeys.put(AgentAddress.parse("pi2.local"), FakeJoinNetwork.newKey());
    assertEquals(List.of(pi2), missingNodes("pi2.local"));
    requestJoin("pi3", 13);
    assertEquals(
        List.of(
            new BootstrapMessages.MissingNode(
                "pi2.local", BootstrapMessages.MissingReason.REACHABLE, Optional.empty())),
        missingNodes("pi2.local"));
  }
}
