package org.personalcontainers.manager.control.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.store.Eventually.eventually;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.ClusterEvent;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.operation.Operations;
import org.personalcontainers.core.operation.VolumeTask;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.control.preview.ValidatingPlanner;
import org.personalcontainers.manager.control.reconciler.AgentGateway;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ClusterStateDocument;
import org.personalcontainers.manager.control.reconciler.CommitResult;
import org.personalcontainers.manager.control.reconciler.ObserveResult;
import org.personalcontainers.manager.control.reconciler.RaftStateStore;
import org.personalcontainers.manager.control.reconciler.ReconcileTiming;
import org.personalcontainers.manager.control.reconciler.Reconciler;
import org.personalcontainers.manager.control.reconciler.ReconcilerDependencies;
import org.personalcontainers.manager.control.reconciler.ReconcilerThread;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.InMemoryRaftGroup;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.events.EventLog;

/** Runs the real reconciler over a store, with nodes that never respond. */
class RaftClusterAccessTest {
  private static final DocumentName DOCUMENT = DocumentName.of("history", 2);

  private final ClusterState state = ApiFixture.of("nothing-to-do").cluster().state().orElseThrow();
  private final List<RuntimeException> failures = new CopyOnWriteArrayList<>();
  private final ValidatingPlanner planner = ValidatingPlanner.create();

  @Test
  void commitsChangeAndDocumentsThroughReconciler() throws InterruptedException {
    InMemoryRaftGroup group = new InMemoryRaftGroup();
    DocumentStore store =
        group.bootstrap(
            new MemberId(ApiFixture.PI1, "ab".repeat(8)), new MemberAddress("192.168.1.11", 7673));
    store.commit(
        store.role().term(), List.of(ClusterStateDocument.write(state, DocumentWrite.ABSENT)));
    try (ReconcilerThread loop = new ReconcilerThread(failures::add);
        var executor = Executors.newVirtualThreadPerTaskExecutor()) {
      EventLog eventLog = new EventLog(ApiFixture.PI1, java.time.InstantSource.system());
      ReconcileRecorder recorder = new ReconcileRecorder(eventLog);
      Reconciler reconciler =
          new Reconciler(
              new ReconcilerDependencies(
                  loop,
                  new RaftStateStore(store, executor, loop),
                  new UnresponsiveAgents(),
                  planner,
                  recorder,
                  ReconcileTiming.DEFAULT,
                  (_, _) -> List.of()));
      RaftClusterAccess cluster =
          new RaftClusterAccess(
              store,
              (change, callback) -> loop.execute(() -> reconciler.request(change, callback)),
              recorder,
              ManagerPeers.none());
      reconciler.watchRaftRole(store, loop);
      eventually("a reconcile pass", () -> cluster.lastPass().isPresent());
      long changesBefore = cluster.changes();

      DocumentWrite write =
          new DocumentWrite.Put(DOCUMENT, DocumentWrite.ABSENT, DocumentContent.of("{}"));
      StateChangeRequest change =
          old ->
              new StateChangeRequest.Proposal.Accepted(
                  withOperation(old.withSpec(old.spec())), List.of(write));
      assertEquals(new CommitResult.Committed(), changeWithRetry(cluster, change));

      assertEquals(2, cluster.state().orElseThrow().ledger().revision());
      assertTrue(cluster.documents().containsKey(DOCUMENT));
      assertTrue(cluster.changes() > changesBefore);
      eventually("a pass with the operation's times", () -> hasFinishedOperation(cluster));
      assertEquals(
          new CommitResult.Rejected("no"),
          changeWithRetry(cluster, _ -> new StateChangeRequest.Proposal.Rejected("no")));

      assertInstanceOf(StoreResult.NotLeader.class, cluster.recover());
      changeWithRetry(
          cluster,
          old ->
              new StateChangeRequest.Proposal.Accepted(old.withSupersededBy(new Fence(1, 9, 9))));
      assertInstanceOf(StoreResult.Committed.class, cluster.recover());
      assertEquals(2, cluster.state().orElseThrow().epoch());

      group.clearLeader();
      eventually("no pass on a follower", () -> cluster.lastPass().isEmpty());
      assertInstanceOf(StoreResult.NotLeader.class, cluster.write(List.of(write)));
      assertInstanceOf(CommitResult.Rejected.class, cluster.change(change));
      List<String> events = eventLog.list().all().stream().map(ClusterEvent::message).toList();
      assertTrue(events.getFirst().startsWith("became leader in term "), events.toString());
      assertTrue(events.getLast().startsWith("stopped reconciling"), events.toString());
    }
    assertEquals(List.of(), failures);
    planner.assertNoViolations();
  }

  /** On a busy machine the lease can expire, and the leader loop restarts a few seconds later. */
  private static CommitResult changeWithRetry(RaftClusterAccess cluster, StateChangeRequest change)
      throws InterruptedException {
    CommitResult result = cluster.change(change);
    for (int tries = 1; tries < 1000 && result.toString().contains("this manager"); tries++) {
      Thread.sleep(20);
      result = cluster.change(change);
    }
    return result;
  }

  private static final class UnresponsiveAgents implements AgentGateway {
    @Override
    public void observe(NodeName node, Fence fence, long since, Consumer<ObserveResult> callback) {}

    @Override
    public void dispatch(
        Fence fence, NodeStep step, long deadline, Consumer<StepResult> callback) {}
  }

  /** The planner ends this operation at once, because the volume does not exist. */
  private static ClusterState withOperation(ClusterState state) {
    OperationTask task = new VolumeTask.DeleteVolume(new VolumeName("media"));
    return state.with(state.ledger().with(Operations.NONE.withStarted(task, "alice", 2)));
  }

  private static boolean hasFinishedOperation(RaftClusterAccess cluster) {
    return cluster.lastPass().stream()
        .flatMap(pass -> pass.state().ledger().operations().all().stream())
        .anyMatch(operation -> operation.finishedAt().isPresent());
  }
}
