package org.personalcontainers.manager.server;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.personalcontainers.core.health.ManagerHealth;
import org.personalcontainers.core.health.StateVersion;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.process.BuildVersion;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.cluster.join.ClusterCaRecords;
import org.personalcontainers.manager.cluster.join.JoinStore;
import org.personalcontainers.manager.cluster.membership.ManagerStatus;
import org.personalcontainers.manager.cluster.membership.MemberCommand;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.CommitResult;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.control.state.ClusterAccess;
import org.personalcontainers.manager.control.state.LocalStore;
import org.personalcontainers.manager.control.state.ManagerPeers;
import org.personalcontainers.manager.monitoring.health.HealthMonitor;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentSet;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.FollowerProgress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.RaftRole.NoLeader;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.manager.store.encryption.EncryptionKeyId;
import org.personalcontainers.transport.identity.RevokedKeys;
import org.personalcontainers.transport.join.NodePublicKey;

/**
 * This manager's cluster: absent at first, and backed by a store and a reconciler after bootstrap
 * or join.
 */
final class ClusterLifecycle implements ClusterAccess, JoinStore, AutoCloseable {
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(15);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration LEADER_POLL_INTERVAL = Duration.ofSeconds(1);

  private final RaftStoreFactory stores;
  private final ManagerIdentity identity;
  private final Function<RaftStoreFactory.OpenStore, ClusterRuntime> runtimeFactory;
  private volatile Optional<ClusterRuntime> runtime = Optional.empty();

  ClusterLifecycle(
      RaftStoreFactory stores,
      ManagerIdentity identity,
      Function<RaftStoreFactory.OpenStore, ClusterRuntime> runtimeFactory) {
    this.stores = stores;
    this.identity = identity;
    this.runtimeFactory = runtimeFactory;
    identity.setRevokedKeys(
        () -> runtime.map(ClusterRuntime::revokedKeys).orElse(RevokedKeys.NONE));
  }

  /**
   * Reopens the store on disk, if there is one. A former member without a store gets a new
   * identity. If only the export is left, the manager keeps its keys for a recovery.
   */
  void resume() throws IOException {
    runtime = stores.open().map(runtimeFactory);
    boolean noData = runtime.isEmpty() && !stores.hasDamagedLog();
    if (noData) {
      stores.keyring().deleteAll();
    }
    if (noData && identity.identity().member().isPresent()) {
      identity.reset();
    }
    ensureCertificate();
  }

  /**
   * Reads nothing if the certificate exists, because the manager may lack the key to decrypt the
   * CA.
   */
  private void ensureCertificate() throws IOException {
    if (identity.identity().member().isPresent()) {
      return;
    }
    var ca = ClusterCaRecords.clusterCa(documents());
    if (ca.isPresent()) {
      identity.certify(ca.get());
    }
  }

  @Override
  public boolean isMember() {
    return runtime.isPresent();
  }

  @Override
  public Optional<ClusterState> state() {
    return runtime.flatMap(running -> running.cluster().state());
  }

  @Override
  public Optional<ReconcilePass> lastPass() {
    return runtime.flatMap(running -> running.cluster().lastPass());
  }

  @Override
  public Optional<SortedMap<NodeName, Observation>> observeReadOnly() {
    return runtime.flatMap(ClusterRuntime::observeReadOnly);
  }

  @Override
  public RaftRole raftRole() {
    return runtime.map(running -> running.cluster().raftRole()).orElseGet(() -> new NoLeader(0));
  }

  @Override
  public boolean hasDamagedLog() {
    return stores.hasDamagedLog();
  }

  @Override
  public Optional<String> stallReason() {
    return runtime.flatMap(running -> running.cluster().stallReason());
  }

  @Override
  public Optional<EncryptionKeyId> missingKey() {
    return runtime.flatMap(ClusterRuntime::missingKey);
  }

  @Override
  public SortedSet<NodeName> raftMembers() {
    return runtime.map(running -> running.cluster().raftMembers()).orElseGet(TreeSet::new);
  }

  @Override
  public SortedMap<NodeName, String> unreachableManagers() {
    return runtime.map(ClusterRuntime::unreachable).orElseGet(TreeMap::new);
  }

  /** Returns empty if this manager is not part of a cluster. */
  Optional<HealthMonitor> health() {
    return runtime.map(ClusterRuntime::health);
  }

  @Override
  public Optional<String> deployError(StackName stack) {
    return runtime.flatMap(running -> running.cluster().deployError(stack));
  }

  @Override
  public Map<NodeStep, StepResult.Blocked> stuck() {
    return runtime.map(running -> running.cluster().stuck()).orElseGet(Map::of);
  }

  @Override
  public Map<BlockVolumeName, NodeName> ioErrors() {
    return runtime.map(running -> running.cluster().ioErrors()).orElseGet(Map::of);
  }

  @Override
  public Map<NodeStep, StepResult.Retry> delayed() {
    return runtime.map(running -> running.cluster().delayed()).orElseGet(Map::of);
  }

  @Override
  public SortedMap<DocumentName, StoredDocument> documents() {
    return runtime.map(running -> running.cluster().documents()).orElseGet(TreeMap::new);
  }

  @Override
  public SortedMap<MemberId, FollowerProgress> followers() {
    return runtime.map(running -> running.cluster().followers()).orElseGet(TreeMap::new);
  }

  @Override
  public ManagerPeers peers() {
    return runtime.map(running -> running.cluster().peers()).orElseGet(ManagerPeers::none);
  }

  @Override
  public CommitResult change(StateChangeRequest change) throws InterruptedException {
    Optional<ClusterRuntime> running = runtime;
    return running.isPresent()
        ? running.get().cluster().change(change)
        : new CommitResult.Rejected("the manager on this node is not part of a cluster");
  }

  @Override
  public StoreResult recover() {
    return runtime
        .map(running -> running.cluster().recover())
        .orElseGet(() -> new StoreResult.NotLeader(Optional.empty()));
  }

  @Override
  public StoreResult write(List<DocumentWrite> writes) {
    return runtime
        .map(running -> running.cluster().write(writes))
        .orElseGet(() -> new StoreResult.NotLeader(Optional.empty()));
  }

  @Override
  public synchronized StoreResult bootstrap(IpAddress address, List<DocumentWrite> writes)
      throws IOException, InterruptedException {
    if (runtime.isEmpty()) {
      runtime = Optional.of(runtimeFactory.apply(stores.bootstrap(address)));
    }
    awaitElection();
    StoreResult result = write(writes);
    try {
      ensureCertificate();
      return result;
    } catch (IOException e) {
      return new StoreResult.Unknown("cannot write the manager's certificate: " + e.getMessage());
    }
  }

  @Override
  public void wake() {
    runtime.ifPresent(ClusterRuntime::wake);
  }

  ManagerHealth managerHealth() {
    Optional<NodeName> leader =
        switch (raftRole()) {
          case RaftRole.Leader _ -> Optional.of(identity.node());
          case RaftRole.Follower(MemberId member, _) -> Optional.of(member.node());
          case NoLeader _ -> Optional.empty();
        };
    boolean damaged = stores.hasDamagedLog();
    Optional<StateVersion> newest =
        damaged || leader.isEmpty()
            ? stores.rebuilder().newestVersion(documents())
            : Optional.empty();
    return new ManagerHealth(BuildVersion.NUMBER, leader, damaged, newest);
  }

  @Override
  public LocalStore localStore() {
    return new DiskStore();
  }

  private final class DiskStore implements LocalStore {
    @Override
    public Optional<Copy> newest() throws IOException {
      return stores.rebuilder().newest(documents());
    }

    @Override
    public Set<MemberId> members() throws IOException {
      return stores.knownMembers();
    }

    @Override
    public void replace(DocumentSet documents) throws IOException, InterruptedException {
      synchronized (ClusterLifecycle.this) {
        stores.rebuild(documents);
        runtime.ifPresent(ClusterRuntime::close);
        runtime = Optional.empty();
        runtime = stores.open().map(runtimeFactory);
        awaitElection();
      }
    }
  }

  /** Executes a command from the leader and returns this manager's status. Idempotent. */
  synchronized ManagerStatus execute(MemberCommand command) throws IOException {
    switch (command.action()) {
      case MemberCommand.Identify identify -> {}
      case MemberCommand.Join join -> join(join);
      case MemberCommand.StoreKeys(var encryptionKeys) ->
          stores.keyring().add(encryptionKeys.keys());
      case MemberCommand.Reset(MemberId former) -> reset(former);
    }
    NodePublicKey key = NodePublicKey.of(identity.identity().publicKey());
    return new ManagerStatus(
        identity.node(),
        key,
        stores.port(),
        runtime.map(ClusterRuntime::group),
        stores.keyring().keyIds());
  }

  private void join(MemberCommand.Join command) throws IOException {
    if (runtime.filter(running -> isAbandonedBootstrap(running, command.group())).isPresent()) {
      discardStore();
    }
    if (runtime.isEmpty()) {
      identity.certify(command.certificate(), command.caCertificate());
      runtime = Optional.of(runtimeFactory.apply(stores.join(command)));
    }
  }

  /**
   * Returns whether the local store is left over from a failed bootstrap and can be replaced. A
   * manager that has a certificate was part of a working cluster, whatever its disk contains now.
   */
  private boolean isAbandonedBootstrap(ClusterRuntime running, String group) {
    return identity.identity().member().isEmpty()
        && !running.group().equals(group)
        && running.isProvenEmpty();
  }

  private void reset(MemberId former) throws IOException {
    if (identity.member().equals(former)) {
      discardStore();
      identity.reset();
    }
  }

  private void discardStore() throws IOException {
    runtime.ifPresent(ClusterRuntime::close);
    runtime = Optional.empty();
    stores.discard();
  }

  /**
   * Blocks until this manager is the leader, or returns false if it has no store. The log is
   * applied by then, so a manager that crashed before it had a certificate can issue one.
   */
  boolean awaitLeadership() throws InterruptedException, IOException {
    while (!(raftRole() instanceof RaftRole.Leader)) {
      if (!isMember()) {
        return false;
      }
      awaitChange(changes(), LEADER_POLL_INTERVAL);
    }
    ensureCertificate();
    return true;
  }

  private void awaitElection() throws InterruptedException {
    long deadline = System.nanoTime() + ELECTION_TIMEOUT.toNanos();
    while (!(raftRole() instanceof RaftRole.Leader) && System.nanoTime() < deadline) {
      awaitChange(changes(), POLL_INTERVAL);
    }
  }

  @Override
  public long changes() {
    return runtime.map(running -> running.cluster().changes()).orElse(0L);
  }

  @Override
  public void awaitChange(long lastSeen, Duration timeout) throws InterruptedException {
    Optional<ClusterRuntime> running = runtime;
    if (running.isPresent()) {
      running.get().cluster().awaitChange(lastSeen, timeout);
    }
  }

  @Override
  public void close() {
    runtime.ifPresent(ClusterRuntime::close);
  }
}
