package org.personalcontainers.manager.cluster.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.api.cluster.BootstrapMessages;
import org.personalcontainers.core.api.cluster.JoinKeyList;
import org.personalcontainers.core.diagnostic.DiagnosticResult;
import org.personalcontainers.core.doctor.HostFacts;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.SwarmRecord;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.cluster.spec.SpecStackDeployer;
import org.personalcontainers.manager.control.preview.FreshNodes;
import org.personalcontainers.manager.control.preview.MachineFixtures;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.Stopwatch;
import org.personalcontainers.manager.store.history.BlockStoreEditor;
import org.personalcontainers.manager.store.history.SpecHistory;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.transport.identity.CertificatePemCodec;
import org.personalcontainers.transport.join.BootstrapClaimResponse;
import org.personalcontainers.transport.join.BootstrapReservationResult;
import org.personalcontainers.transport.join.JoinAdmission;

class BootstrapperTest {
  /** The first boot, before the clock is set. */
  private static final Instant NOW = Instant.EPOCH;

  private final InMemoryJoinStore store = new InMemoryJoinStore();
  private final FakeLocalAgent agent = new FakeLocalAgent();

  private Bootstrapper bootstrapper() {
    InstantSource clock = InstantSource.fixed(NOW);
    return new Bootstrapper(
        store, agent, clock, new Random(7), Stopwatch.NOOP, SpecStackDeployer.forBootstrap(clock));
  }

  private Bootstrapper.Result bootstrap(Optional<String> yaml) throws InterruptedException {
    return bootstrapper().bootstrap(new BootstrapMessages.Request(yaml, Optional.empty()));
  }

  private Bootstrapper.Result.Rejected assertRejected(Bootstrapper.Result result) {
    assertEquals(Map.of(), store.documents());
    assertEquals(Map.of(), agent.admitted);
    return assertInstanceOf(Bootstrapper.Result.Rejected.class, result);
  }

  @Test
  void createsClusterAndAdmitsAllNodes() throws Exception {
    var created = assertInstanceOf(Bootstrapper.Result.Created.class, bootstrap(Optional.empty()));
    assertEquals(3, created.state().spec().nodes().size());
    assertEquals(1, created.state().ledger().revision());
    assertEquals(Optional.of(agent.self.node().address()), store.bootstrapAddress);
    assertEquals(new SwarmRecord.NotCreated(), created.state().ledger().swarm());
    assertEquals(
        List.of(
            "admission/pi1",
            "admission/pi2",
            "admission/pi3",
            "authority",
            "cluster",
            "history/1",
            "key/" + FakeLocalAgent.KEY.id()),
        store.documents().keySet().stream().map(Object::toString).toList());
    assertEquals(3, agent.admitted.size());
    JoinAdmission pi1 =
        Optional.ofNullable(agent.admitted.get(agent.self.key().fingerprint())).orElseThrow();
    assertEquals(
        agent.self.key().key(), CertificatePemCodec.decode(pi1.certificate()).getPublicKey());
    assertTrue(pi1.claim().isPresent());
    JoinKeyRepository keys = new JoinKeyRepository(store, InstantSource.fixed(NOW), new Random(1));
    assertEquals(Optional.of(Duration.ofHours(24)), keys.list().getFirst().remaining());
  }

  @Test
  void firstKeyUsesRequestedOptions() throws Exception {
    JoinKeyList.CreateRequest once =
        new JoinKeyList.CreateRequest(Optional.empty(), Optional.of(1));
    bootstrapper().bootstrap(new BootstrapMessages.Request(Optional.empty(), Optional.of(once)));
    JoinKeyRepository keys = new JoinKeyRepository(store, InstantSource.fixed(NOW), new Random(1));
    assertEquals(
        List.of(
            new JoinKeyRepository.Summary(
                FakeLocalAgent.KEY.id(),
                JoinKeyList.State.ACTIVE,
                Optional.empty(),
                Optional.of(1))),
        keys.list());
  }

  @Test
  void dryRunChecksHostFactsOfJoinRequest() {
    agent.setStatus(NodeStatus.builder(new NodeName("pi1")).build());
    List<HostFacts.Listener> listeners = List.of(new HostFacts.Listener("2377/tcp", "nginx"));
    agent.setHostFacts(
        new HostFacts(
            Fact.unknown("starting"),
            Fact.known(listeners),
            Fact.known(List.of()),
            false,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()));

    var ready =
        assertInstanceOf(
            Bootstrapper.DryRunResult.Ready.class, bootstrapper().dryRun(Optional.empty()));

    assertEquals(
        List.of("ports-in-use"),
        ready.checks().stream()
            .filter(result -> result.outcome() == DiagnosticResult.Outcome.FAILED)
            .map(DiagnosticResult::check)
            .toList());
  }

  @Test
  void plansSwarmOnBootstrapNode() throws Exception {
    NodeName pi1 = new NodeName("pi1");
    agent.setStatus(FreshNodes.status(pi1));
    var ready =
        assertInstanceOf(
            Bootstrapper.DryRunResult.Ready.class, bootstrapper().dryRun(Optional.empty()));
    assertEquals(new SwarmRecord.Pending(pi1), ready.input().ledger().swarm());
    var created = assertInstanceOf(Bootstrapper.Result.Created.class, bootstrap(Optional.empty()));
    assertEquals(new SwarmRecord.Pending(pi1), created.state().ledger().swarm());
  }

  @Test
  void deploysStacksOfInitialSpec() throws Exception {
    String yaml =
        """
        cluster: home
        nodes:
          pi1: {address: 192.168.1.11}
        stacks:
          core: {set: {domain: example.org}}
          httpd: {}
        """;
    StackName core = new StackName("core");
    var ready =
        assertInstanceOf(
            Bootstrapper.DryRunResult.Ready.class, bootstrapper().dryRun(Optional.of(yaml)));
    assertEquals(Set.of(core), ready.input().stacks().keySet(), "httpd needs a domain");
    var created = assertInstanceOf(Bootstrapper.Result.Created.class, bootstrap(Optional.of(yaml)));
    assertEquals(ready.input().stacks(), created.state().stacks());
    String compose =
        new StackRepository(store.documents()).revisions(core).getFirst().stack().compose();
    assertTrue(compose.contains("admin.example.org"), compose);
  }

  @Test
  void addsBlockStoreForInitialStack() throws Exception {
    String yaml =
        """
        cluster: home
        nodes: {pi1: {address: 192.168.1.11}, pi2: {address: 192.168.1.12}, pi3: {address: 192.168.1.13}}
        stacks: {postgres: {}}
        """;
    ClusterState state =
        assertInstanceOf(Bootstrapper.Result.Created.class, bootstrap(Optional.of(yaml))).state();
    assertTrue(BlockStoreEditor.isNeeded(state));
    assertTrue(state.spec().storage().hasBlockStore());
    assertEquals(
        yaml + "storage: {block_volumes: true}\n", new SpecHistory(store.documents()).yaml(state));
  }

  @Test
  void deploysInitialStacksWithDnsrrIfNodeLacksIpvs() throws Exception {
    agent.setStatus(
        MachineFixtures.withMachine(
            MachineFixtures.withIpvs(Optional.of(false)), FreshNodes.status(new NodeName("pi1"))));
    String yaml =
        "cluster: home\nnodes: {pi1: {address: 192.168.1.11}}\nstacks: {core: {set: {domain: example.org}}}\n";

    assertInstanceOf(Bootstrapper.Result.Created.class, bootstrap(Optional.of(yaml)));

    String compose =
        new StackRepository(store.documents())
            .revisions(new StackName("core"))
            .getFirst()
            .stack()
            .compose();
    assertTrue(compose.contains("dnsrr"), compose);
  }

  @Test
  void rejectsUnknownStackSettings() throws Exception {
    String yaml =
        """
        cluster: home
        nodes:
          pi1: {address: 192.168.1.11}
        stacks:
          core: {set: {dashboard_user: admin, traefik_verison: v3}}
          mine: {set: {anything: else}}
        """;
    assertInstanceOf(
        Bootstrapper.DryRunResult.Rejected.class, bootstrapper().dryRun(Optional.of(yaml)));
    assertEquals(
        List.of(
            "cluster.yml:5:56: stacks.core.set.traefik_verison: unknown setting for stack core\ndid"
                + " you mean \"traefik_version\"?"),
        assertRejected(bootstrap(Optional.of(yaml))).problems());
  }

  @Test
  void doesNotPlanSwarmOnNodeInOtherOrUnknownSwarm() {
    NodeStatus pi1 = FreshNodes.status(new NodeName("pi1"));
    SwarmMembership foreign =
        new SwarmMembership.Member(new SwarmNodeId("other"), SwarmRole.MANAGER, Optional.empty());
    for (var swarm : List.of(Fact.known(foreign), Fact.<SwarmMembership>unknown("Docker is off"))) {
      agent.setStatus(pi1.withSwarm(swarm));
      var ready =
          assertInstanceOf(
              Bootstrapper.DryRunResult.Ready.class, bootstrapper().dryRun(Optional.empty()));
      assertEquals(new SwarmRecord.NotCreated(), ready.input().ledger().swarm());
    }
  }

  /** After a failure at any call and a retry, there is one cluster and every node is admitted. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void retryResumesAfterFailureAtAnyCall(int failingCall) throws Exception {
    agent.callsUntilFailure = failingCall;
    Bootstrapper.Result first = bootstrap(Optional.empty());
    assertEquals(failingCall > 2, first instanceof Bootstrapper.Result.Created, first.toString());
    assertEquals(failingCall > 2, !store.documents().isEmpty());
    Optional<ClusterId> id = store.state().map(state -> state.ledger().cluster());
    var retried = assertInstanceOf(Bootstrapper.Result.Created.class, bootstrap(Optional.empty()));
    assertEquals(retried.state().ledger().cluster(), id.orElse(retried.state().ledger().cluster()));
    assertEquals(3, agent.admitted.size());
  }

  @Test
  void unreachableAgentIsRetryable() throws Exception {
    agent.callsUntilFailure = 1;
    assertTrue(assertRejected(bootstrap(Optional.empty())).retryable());
  }

  /** Until the agent gets its admission, it reports to other nodes that no cluster exists. */
  @Test
  void sendsAdmissionsWhenAgentIsBack() throws Exception {
    agent.callsUntilFailure = 3;
    agent.failingCalls = 2;
    Bootstrapper bootstrapper = bootstrapper();
    BootstrapMessages.Request request =
        new BootstrapMessages.Request(Optional.empty(), Optional.empty());
    assertInstanceOf(Bootstrapper.Result.Created.class, bootstrapper.bootstrap(request));
    assertEquals(Map.of(), agent.admitted);
    bootstrapper.admitInitialNodes(Duration.ZERO);
    assertEquals(3, agent.admitted.size());
  }

  @Test
  void resumesAfterLostCommitResult() throws Exception {
    store.losesResults = true;
    assertInstanceOf(Bootstrapper.Result.Rejected.class, bootstrap(Optional.empty()));
    store.losesResults = false;
    ClusterId id = store.state().orElseThrow().ledger().cluster();
    var retried = assertInstanceOf(Bootstrapper.Result.Created.class, bootstrap(Optional.empty()));
    assertEquals(id, retried.state().ledger().cluster());
  }

  /** The first bootstrap commits after the second one has claimed the nodes. */
  @Test
  void admitsAllNodesAfterLateCommit() throws Exception {
    store.isSlow = true;
    Bootstrapper bootstrapper = bootstrapper();
    BootstrapMessages.Request request =
        new BootstrapMessages.Request(Optional.empty(), Optional.empty());
    assertTrue(
        assertRejected(bootstrapper.bootstrap(request)).retryable(),
        "an unknown outcome is retryable");
    assertInstanceOf(Bootstrapper.Result.Created.class, bootstrapper.bootstrap(request));
    assertEquals(3, agent.admitted.size());
    agent.admitted.values().forEach(entry -> assertEquals(agent.claimed, entry.claim()));
  }

  @Test
  void storeFailureIsNotRetryable() throws Exception {
    store.diskError = Optional.of("3 MB are free");
    Bootstrapper.Result.Rejected full = assertRejected(bootstrap(Optional.empty()));
    assertEquals(
        "cannot initialize the manager's storage for the cluster state: 3 MB are free",
        full.message());
    assertFalse(full.retryable());
  }

  @Test
  void missingLeaderIsRetryable() throws Exception {
    store.loseLeader();
    assertTrue(
        assertRejected(bootstrap(Optional.empty())).retryable(), "the election finishes soon");
  }

  @Test
  void explainsDeniedClaims() throws Exception {
    agent.claimResult =
        new BootstrapReservationResult.Denied(
            new NodeName("pi1"),
            new BootstrapClaimResponse.AlreadyClaimed(
                JoinTestNode.HOME, new NodeName("pi2"), Duration.ofSeconds(90)));
    assertEquals(
        "node pi1 is reserved by a bootstrap of cluster \"home\" that is running on pi2",
        assertRejected(bootstrap(Optional.empty())).message());
    agent.claimResult =
        new BootstrapReservationResult.Denied(
            new NodeName("pi3"),
            new BootstrapClaimResponse.AlreadyMember(JoinTestNode.HOME, new ClusterId("c1")));
    assertEquals(
        "node pi3 already belongs to cluster \"home\" (c1)",
        assertRejected(bootstrap(Optional.empty())).message());
    agent.claimResult = new BootstrapReservationResult.Unreachable(new NodeName("pi2"));
    assertEquals(
        "node pi2 is no longer responding", assertRejected(bootstrap(Optional.empty())).message());
  }

  @Test
  void rejectsInvalidNodeLists() throws Exception {
    String two =
        "cluster: home\nnodes:\n  pi1: {address: 192.168.1.11}\n  pi9: {address: 192.168.1.19}\n";
    Bootstrapper.Result.Rejected missing = assertRejected(bootstrap(Optional.of(two)));
    assertEquals("no pending join request from node \"pi9\"", missing.message());
    assertTrue(missing.retryable(), "it may be booting");
    String withoutSelf = "cluster: home\nnodes:\n  pi2: {address: 192.168.1.12}\n";
    assertEquals(
        "this node (\"pi1\") is not listed under nodes in cluster.yml",
        assertRejected(bootstrap(Optional.of(withoutSelf))).message());
    String otherManagers =
        """
        cluster: home
        nodes:
          pi1: {address: 192.168.1.11}
          pi2: {address: 192.168.1.12}
        managers: [pi2]
        """;
    assertEquals(
        "this node (\"pi1\") is not listed under managers in cluster.yml",
        assertRejected(bootstrap(Optional.of(otherManagers))).message());
    String other = "cluster: work\nnodes:\n  pi1: {address: 192.168.1.11}\n";
    assertEquals(
        "the cluster name is \"home\" in join.yml but \"work\" in cluster.yml",
        assertRejected(bootstrap(Optional.of(other))).message());
    assertEquals(
        2, assertRejected(bootstrap(Optional.of("cluster: Home\nnodes: 7\n"))).problems().size());
    agent.pendingNodes.add(JoinTestNode.of("pi2", 22));
    Bootstrapper.Result.Rejected duplicate = assertRejected(bootstrap(Optional.empty()));
    assertEquals("2 machines are requesting to join as pi2", duplicate.message());
    assertFalse(duplicate.retryable());
    agent.existingCluster = Optional.of("it belongs to work (c9)");
    assertEquals(
        "cannot bootstrap a cluster on this node: it belongs to work (c9)",
        assertRejected(bootstrap(Optional.empty())).message());
  }

  @Test
  void dryRunChangesNothing() {
    var ready =
        assertInstanceOf(
            Bootstrapper.DryRunResult.Ready.class, bootstrapper().dryRun(Optional.empty()));
    assertTrue(ready.yaml().contains("pi3"), ready.yaml());
    assertEquals(3, ready.input().observations().size());
    assertEquals(List.of(FakeLocalAgent.PI4), ready.missing());
    assertEquals(Map.of(), store.documents());
    assertEquals(Map.of(), agent.admitted);
  }
}
