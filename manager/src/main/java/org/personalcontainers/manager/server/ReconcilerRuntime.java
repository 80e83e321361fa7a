package org.personalcontainers.manager.server;

import java.time.InstantSource;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.personalcontainers.core.json.StepPayload;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.BackupJob;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.SharePassword;
import org.personalcontainers.core.spec.ShareSpec;
import org.personalcontainers.core.step.BlockStep;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.cluster.join.ClusterCaRecords;
import org.personalcontainers.manager.cluster.join.RevocationList;
import org.personalcontainers.manager.cluster.join.StorageCertificateIssuer;
import org.personalcontainers.manager.cluster.node.NodeReplacementService;
import org.personalcontainers.manager.control.agents.AgentConnector;
import org.personalcontainers.manager.control.agents.DirtyShardLookup;
import org.personalcontainers.manager.control.agents.FenceSigner;
import org.personalcontainers.manager.control.agents.HttpAgentGateway;
import org.personalcontainers.manager.control.reconciler.CommitResult;
import org.personalcontainers.manager.control.reconciler.InternalErrors;
import org.personalcontainers.manager.control.reconciler.PlanFunction;
import org.personalcontainers.manager.control.reconciler.RaftStateStore;
import org.personalcontainers.manager.control.reconciler.ReconcileListener;
import org.personalcontainers.manager.control.reconciler.ReconcileTiming;
import org.personalcontainers.manager.control.reconciler.Reconciler;
import org.personalcontainers.manager.control.reconciler.ReconcilerDependencies;
import org.personalcontainers.manager.control.reconciler.ReconcilerThread;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.storage.backup.BackupRecords;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.secret.SecretRepository;
import org.personalcontainers.manager.workload.certificates.CertificateRepository;
import org.personalcontainers.manager.workload.image.RegistryLoginRecord;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;

/**
 * Wires the reconciler to its thread, the store and the agents. Once created, it reconciles
 * whenever this manager is the Raft leader. Thread-safe.
 */
public final class ReconcilerRuntime implements AutoCloseable {
  private static final Executor THREADS = Thread::startVirtualThread;

  private final ReconcilerThread loop;
  private final HttpAgentGateway agents;
  private final Reconciler reconciler;

  /**
   * Creates and starts the reconciler.
   *
   * @param store must be closed by the caller before this object, because it wakes the reconciler
   * @param log receives internal errors
   */
  public ReconcilerRuntime(
      DocumentStore store,
      AgentConnector connector,
      PlanFunction planner,
      ReconcileListener listener,
      Consumer<String> log) {
    this.loop = new ReconcilerThread(failure -> handleFailure(failure, log));
    RaftStateStore stateStore = new RaftStateStore(store, THREADS, loop);
    StorageCertificateIssuer issuer = new StorageCertificateIssuer(store, InstantSource.system());
    this.agents =
        new HttpAgentGateway(
            () -> specNodes(stateStore),
            () -> RevocationList.of(store.all(), store.members().keySet()),
            new FenceSigner(() -> ClusterCaRecords.clusterCa(store.all())),
            connector,
            step ->
                step instanceof BlockStep.AttachVolume attach && attach.createBytes().isEmpty()
                    ? dirtyShards(stateStore, connector, attach)
                    : resolvePayload(store, issuer, step),
            loop,
            loop,
            THREADS,
            this::onNodeChanged);
    this.reconciler =
        new Reconciler(
            new ReconcilerDependencies(
                loop,
                stateStore,
                agents,
                planner,
                listener,
                ReconcileTiming.DEFAULT,
                (state, entry) -> NodeReplacementService.writes(store.all(), state, entry)));
    reconciler.watchRaftRole(store, loop);
  }

  private static Optional<StepPayload> dirtyShards(
      RaftStateStore stateStore, AgentConnector agents, BlockStep.AttachVolume attach) {
    return stateStore
        .state()
        .map(state -> new DirtyShardLookup(agents, state.spec(), state.ledger().blockStoreBricks()))
        .flatMap(lookup -> lookup.find(attach.volume()))
        .map(StepPayload::of);
  }

  private static Optional<StepPayload> resolvePayload(
      DocumentStore store, StorageCertificateIssuer issuer, NodeStep step) {
    return switch (step) {
      case BlockStep block -> Optional.of(StepPayload.NONE);
      case SwarmStep.DeployStack deploy ->
          new StackRepository(store.all())
              .payload(deploy.stack(), deploy.content())
              .map(StepPayload::of)
              .map(payload ->
                  new StackRepository(store.all())
                      .find(deploy.stack(), deploy.content())
                      .flatMap(StackRevision::details)
                      .map(payload::withImages)
                      .orElse(payload))
              .map(payload -> payload.withRegistries(RegistryLoginRecord.credentials(store.all())));
      case HostStep.InstallCertificates install ->
          Optional.of(new CertificateRepository(store.all()).bundle())
              .filter(bundle -> bundle.content().equals(install.content()))
              .map(StepPayload::of);
      case HostStep.InstallStorageCertificate install -> issuer.issue(install).map(StepPayload::of);
      case HostStep.StartJob(NodeName node, _, BackgroundJob.Backup(BackupJob job, _)) ->
          new BackupRecords(store.all())
              .access()
              .map(access ->
                  access.forJob(
                      job,
                      store.members().keySet().stream()
                          .anyMatch(member -> member.node().equals(node))))
              .map(StepPayload::of);
      case HostStep.ConfigureShare(_, _, var config) ->
          config
              .flatMap(ShareSpec::password)
              .flatMap(new SecretRepository(store.all())::text)
              .map(text -> StepPayload.of(new SharePassword(text)))
              .or(() -> Optional.of(StepPayload.NONE));
      case HostStep _, SwarmStep _, StorageStep _ -> Optional.of(StepPayload.NONE);
    };
  }

  private static SortedMap<NodeName, NodeSpec> specNodes(RaftStateStore stateStore) {
    return stateStore
        .state()
        .map(state -> state.spec().nodes())
        .orElseGet(Collections::emptySortedMap);
  }

  private void onNodeChanged() {
    reconciler.wake();
  }

  private void handleFailure(RuntimeException failure, Consumer<String> log) {
    log.accept("the reconciler failed and is restarting: " + failure);
    reconciler.restartAfterFailure("the reconciler failed: " + InternalErrors.describe(failure));
  }

  /**
   * Sets the listener that receives a message, on the reconciler thread, when a node's disk was
   * rolled back.
   */
  void onDiskRollback(BiConsumer<NodeName, String> listener) {
    loop.execute(() -> agents.onDiskRollback(listener));
  }

  /** Wakes the reconciler as if a node had changed. */
  public void wake() {
    loop.execute(reconciler::wake);
  }

  /** Applies a change between two passes. The callback runs on the reconciler thread. */
  public void request(StateChangeRequest change, Consumer<CommitResult> callback) {
    loop.execute(() -> reconciler.request(change, callback));
  }

  @Override
  public void close() {
    loop.execute(agents::close);
    loop.execute(() -> reconciler.becomeFollower("the manager is shutting down"));
    loop.close();
  }
}
