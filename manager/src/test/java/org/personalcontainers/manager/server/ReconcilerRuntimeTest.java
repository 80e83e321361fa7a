package org.personalcontainers.manager.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.personalcontainers.manager.store.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.check.PlanViolation;
import org.personalcontainers.core.json.AgentMessageCodec;
import org.personalcontainers.core.json.ObserveResponse;
import org.personalcontainers.core.json.StepRequest;
import org.personalcontainers.core.ledger.ApprovalId;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.SwarmRecord;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.cluster.join.RevocationList;
import org.personalcontainers.manager.control.preview.FreshNodes;
import org.personalcontainers.manager.control.preview.ValidatingPlanner;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ClusterStateDocument;
import org.personalcontainers.manager.control.reconciler.CommitResult;
import org.personalcontainers.manager.control.reconciler.ReconcileListener;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.InMemoryRaftGroup;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/** Tests the real reconciler, planner and agent client with an in-memory store and a stub agent. */
final class ReconcilerRuntimeTest implements ReconcileListener {
  private static final NodeName PI1 = new NodeName("pi1");

  @TempDir private Path directory;

  private final BlockingQueue<StepRequest.Known> stepRequests = new ArrayBlockingQueue<>(1_000);
  private final BlockingQueue<Object> events = new ArrayBlockingQueue<>(1_000);
  private final Set<String> revokedKeys = new CopyOnWriteArraySet<>();
  private final InMemoryRaftGroup group = new InMemoryRaftGroup();
  private final InMemoryRaftGroup.InMemoryStore store =
      group.bootstrap(
          new MemberId(PI1, "0123456789abcdef"), new MemberAddress("192.168.1.11", 7673));
  private final ValidatingPlanner planner = ValidatingPlanner.create();
  private Optional<BoundedHttpServer> agent = Optional.empty();

  @BeforeEach
  void start() throws IOException {
    agent =
        Optional.of(
            BoundedHttpServer.unix(
                directory.resolve("agent.sock"),
                PosixFilePermissions.fromString("rw-------"),
                ServerLimits.forDaemon(),
                this::handle));
    ClusterState state =
        ClusterState.initial(FreshNodes.spec(1), Ledger.empty(new ClusterId("test")));
    store.commit(1, List.of(ClusterStateDocument.write(state, DocumentWrite.ABSENT)));
  }

  @AfterEach
  void stop() throws IOException {
    agent.orElseThrow().close();
    planner.assertNoViolations();
  }

  private ServerResponse handle(ServerRequest request) throws InterruptedException {
    Optional.ofNullable(request.query().get("revoked")).ifPresent(revokedKeys::add);
    if (request.query().containsKey("wait")) {
      new SynchronousQueue<>().take();
    }
    if (request.path().equals("/v1/observation")) {
      return ServerResponse.json(
          AgentMessageCodec.write(
              new ObserveResponse("a", Optional.empty(), observationWithFirewall())));
    }
    if (AgentMessageCodec.readEnvelope(request.body()).request()
        instanceof StepRequest.Known stepRequest) {
      stepRequests.add(stepRequest);
    }
    return ServerResponse.json(AgentMessageCodec.write(new StepResult.Done()));
  }

  /** The firewall is already configured, because the swarm waits for it. */
  private static Observation.Reachable observationWithFirewall() {
    NodeStatus fresh = FreshNodes.status(PI1);
    Fact<HostStatus> host =
        fresh
            .host()
            .map(hostStatus ->
                hostStatus.toBuilder().firewall(Optional.of(new TreeSet<>())).build());
    return new Observation.Reachable(fresh.withHost(host), List.of());
  }

  private ReconcilerRuntime runtime() {
    return new ReconcilerRuntime(
        store,
        node -> BoundedHttpClient.unix(directory.resolve("agent.sock")),
        planner,
        this,
        events::add);
  }

  @Test
  void plansRecordsIntentAndDispatches() throws InterruptedException {
    try (ReconcilerRuntime runtime = runtime()) {
      StepRequest.Known stepRequest = next();
      while (!(stepRequest.step() instanceof DaemonStep.InitSwarm)) {
        stepRequest = next();
      }
      assertEquals(new Fence(1, 1, 1), stepRequest.fence());
      assertEquals(
          new SwarmRecord.Pending(PI1),
          ClusterStateDocument.of(store).orElseThrow().ledger().swarm());
      StateChangeRequest change =
          state -> new StateChangeRequest.Proposal.Accepted(state.withSpec(state.spec()));
      assertEquals(new CommitResult.Committed(), commit(runtime, change));
      while (stepRequest.fence().revision() == 1) {
        stepRequest = next();
      }
      assertEquals(new Fence(1, 1, 2), stepRequest.fence());
    }
  }

  /**
   * Retries, because the lease can expire on a busy machine. Nothing is written then, and the
   * leader soon restarts.
   */
  private static CommitResult commit(ReconcilerRuntime runtime, StateChangeRequest change) {
    AtomicReference<CommitResult> last = new AtomicReference<>();
    eventually(
        "the leader returns a result",
        () -> {
          CompletableFuture<CommitResult> future = new CompletableFuture<>();
          runtime.request(change, future::complete);
          CommitResult result = future.orTimeout(20, TimeUnit.SECONDS).join();
          last.set(result);
          return !(result instanceof CommitResult.Rejected);
        });
    return Objects.requireNonNull(last.get());
  }

  @Test
  void rejectsChangeWhenNotLeader() throws InterruptedException {
    group.clearLeader();
    try (ReconcilerRuntime runtime = runtime()) {
      runtime.request(StateChangeRequest.Proposal.Accepted::new, events::add);
      assertInstanceOf(CommitResult.Rejected.class, events.poll(20, TimeUnit.SECONDS));
      assertEquals(0, stepRequests.size());
    }
  }

  /** The other members need its vote, even if it is about to be removed. */
  @Test
  void neverSendsRaftMemberKeyAsRevoked() {
    String removedKey = "fedcba9876543210";
    for (String key : List.of("0123456789abcdef", removedKey)) {
      store.commit(1, List.of(RevocationList.with(store.all(), key)));
    }
    try (ReconcilerRuntime _ = runtime()) {
      eventually("the agent receives the revoked keys", () -> !revokedKeys.isEmpty());
    }
    assertEquals(Set.of(removedKey), revokedKeys);
  }

  private StepRequest.Known next() throws InterruptedException {
    return Optional.ofNullable(stepRequests.poll(30, TimeUnit.SECONDS))
        .orElseThrow(() -> new AssertionError("no step was dispatched; events: " + events));
  }

  @Override
  public void onLeadershipStarted(long term) {}

  @Override
  public void onLeadershipEnded(String reason, boolean awaitsBootstrap) {}

  @Override
  public void onObserved(NodeName node, Duration duration) {}

  @Override
  public void onPlanned(ReconcilePass pass) {}

  @Override
  public void onInvalidPlan(ReconcilePass pass, List<PlanViolation> violations) {
    events.add(violations);
  }

  @Override
  public void onChangeFailed(RuntimeException failure) {
    throw failure;
  }

  @Override
  public void onApprovalExpired(ApprovalId approval) {}

  @Override
  public void onDispatched(Fence fence, NodeStep step) {}

  @Override
  public void onStepResult(NodeStep step, StepResult result) {}
}
