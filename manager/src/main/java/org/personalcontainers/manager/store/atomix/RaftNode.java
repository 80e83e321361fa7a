package org.personalcontainers.manager.store.atomix;

import io.atomix.raft.RaftServer;
import io.atomix.raft.RaftServer.Role;
import io.atomix.raft.cluster.RaftMember;
import io.atomix.raft.cluster.impl.RaftClusterContext;
import io.atomix.raft.cluster.impl.RaftMemberContext;
import io.atomix.raft.impl.RaftContext;
import io.atomix.raft.storage.log.RaftLogReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.StoredDocument;

/** A running Raft member: the Atomix server and the components around it. */
final class RaftNode
    implements RaftSafetyInterceptor.Callbacks, StoreStateMachine.Listener, AutoCloseable {
  private static final long NEVER = -1;
  private static final int CLOSE_TIMEOUT_SECONDS = 10;
  private static final int JOIN_RETRY_MILLIS = 500;
  private static final Duration FREE_SPACE_POLL_INTERVAL = Duration.ofSeconds(2);

  /**
   * Enough for several segments and snapshots, so that a restart is not suspended again at once.
   */
  private static final long RESUME_FREE_BYTES = 8 << 20;

  private final RaftSettings settings;
  private final RaftTransport transport;
  private final FatalErrorHandler fatalHandler;
  private final DataDirectory dataDirectory;
  private final MemberAddressBook addressBook;
  private final PendingCommits pendingCommits = new PendingCommits();
  private final ChangeNotifier changes = new ChangeNotifier();
  private final FollowerTracker followerTracker = new FollowerTracker();
  private volatile @Nullable RaftContext context;
  private volatile @Nullable StoreStateMachine stateMachine;
  private volatile long leaderTerm = NEVER;
  private volatile boolean closed;
  private final AtomicBoolean suspended = new AtomicBoolean();
  private boolean promotionRequested;

  /** The documents of the previous run, until this member applies an entry. */
  private volatile Optional<SortedMap<DocumentName, StoredDocument>> exported = Optional.empty();

  private boolean hasApplied;

  private RaftNode(
      RaftSettings settings,
      RaftTransport transport,
      FatalErrorHandler fatalHandler,
      DataDirectory dataDirectory)
      throws IOException {
    this.settings = settings;
    this.transport = transport;
    this.fatalHandler = fatalHandler;
    this.dataDirectory = dataDirectory;
    addressBook = MemberAddressBook.open(dataDirectory.membershipFiles(), transport);
  }

  static RaftNode start(
      RaftSettings settings,
      RaftTransport transport,
      FatalErrorHandler fatalHandler,
      Set<RaftSafetyInterceptor.Rule> rules)
      throws IOException {
    DataDirectory dataDirectory = DataDirectory.open(settings);
    try {
      RaftNode node = new RaftNode(settings, transport, fatalHandler, dataDirectory);
      node.run(rules);
      return node;
    } catch (IOException | RuntimeException e) {
      dataDirectory.close();
      // Atomix wraps the errors of the disk, which can be temporary. Any other is about the
      // content.
      if (e instanceof RuntimeException
          && !(e.getCause() instanceof IOException)
          && AtomixStore.hasDamagedLog(settings.directory())) {
        throw new RaftDataLostException(
            "the files in " + settings.directory() + " are corrupt: " + e);
      }
      throw e;
    }
  }

  private void run(Set<RaftSafetyInterceptor.Rule> rules) {
    RaftSafetyInterceptor interceptor =
        new RaftSafetyInterceptor(
            rules,
            dataDirectory.votes(),
            dataDirectory.snapshots(),
            dataDirectory.recovery(),
            settings.timing().electionTimeout(),
            this);
    RaftWireProtocol protocol =
        new RaftWireProtocol(
            settings.self(),
            dataDirectory.metadata().group(),
            transport,
            interceptor,
            followerTracker,
            settings.timing().electionTimeout());
    RaftServer server = buildServer(protocol);
    server.addRoleChangeListener(this::onRoleChange);
    server.addFailureListener(() -> fatal("the Raft server stopped", new IllegalStateException()));
    raft()
        .addLeaderElectionListener(leader -> {
          endStartup(raft().getRole());
          changes.notifyListeners();
        });
    if (!addressBook.others(settings.self()).isEmpty()) {
      raft().setElectionTimeout(settings.timing().startupElectionTimeout());
    }
    dataDirectory.exporter().start();
    raft()
        .getThreadContext()
        .schedule(settings.timing().electionTimeout(), this::readExportIfLeaderless);
    CompletableFuture<?> ignored =
        new DiskRollbackCheck(raft(), dataDirectory, this::fatal)
            .run(protocol, addressBook.others(settings.self()))
            .whenComplete((ignoredResult, error) -> bootstrapOrJoin());
  }

  /**
   * Switches to the normal election timeout when this member follows a leader or runs for election.
   * Until then, the short one speeds up the first election and the retries of a join.
   */
  private void endStartup(Role role) {
    boolean follows = role == Role.FOLLOWER && raft().getLeader() != null;
    if (follows || role == Role.CANDIDATE || role == Role.LEADER) {
      raft().setElectionTimeout(settings.timing().electionTimeout());
    }
  }

  /**
   * The first member bootstraps the group. Any other member asks the known members until it has
   * joined.
   */
  private void bootstrapOrJoin() {
    if (suspended.get()) {
      return;
    }
    CompletableFuture<?> ignored =
        switch (dataDirectory.metadata().origin()) {
          case BOOTSTRAPPED ->
              raft()
                  .getCluster()
                  .bootstrap(LocalMembershipService.toAtomix(Set.of(settings.self())));
          case JOINED ->
              raft()
                  .getCluster()
                  .join(LocalMembershipService.toAtomix(addressBook.known().keySet()))
                  .whenComplete((joined, error) -> retryJoin(error));
        };
  }

  private void retryJoin(@Nullable Throwable failure) {
    if (failure != null && !closed) {
      CompletableFuture.delayedExecutor(JOIN_RETRY_MILLIS, TimeUnit.MILLISECONDS)
          .execute(this::bootstrapOrJoin);
    }
  }

  private RaftServer buildServer(RaftWireProtocol protocol) {
    return RaftServer.builder(LocalMembershipService.toAtomix(settings.self()))
        .withName(dataDirectory.metadata().group())
        .withMembershipService(new LocalMembershipService(settings.self()))
        .withProtocol(protocol)
        .withPrimitiveTypes(new EmptyPrimitiveRegistry())
        .withElectionTimeout(settings.timing().electionTimeout())
        .withHeartbeatInterval(settings.timing().heartbeatInterval())
        .withThreadPoolSize(1)
        .withStorage(dataDirectory.storage())
        .withStateMachineFactory((raft, executor, ignored) -> {
          context = raft;
          StoreStateMachine created =
              new StoreStateMachine(
                  raft,
                  executor,
                  dataDirectory.snapshots(),
                  settings.limits(),
                  pendingCommits,
                  this);
          stateMachine = created;
          return created;
        })
        .build();
  }

  RaftContext raft() {
    return Objects.requireNonNull(context, "the Raft server has not been built yet");
  }

  private StoreStateMachine stateMachine() {
    return Objects.requireNonNull(stateMachine, "the Raft server has not been built yet");
  }

  ChangeNotifier changes() {
    return changes;
  }

  ReplicatedState state() {
    return stateMachine().applied().state();
  }

  /**
   * A restarted member learns only from a leader which of its log entries are committed. Without
   * one, it serves the export, which contains only committed documents. Runs on the Raft thread.
   */
  private void readExportIfLeaderless() {
    if (!hasApplied) {
      exported = dataDirectory.exporter().readIfNewerThan(appliedIndex());
      changes.notifyListeners();
    }
  }

  SortedMap<DocumentName, StoredDocument> documents() {
    return exported
        .filter(_ -> !followsLeaderAfterDamage())
        .orElseGet(() -> state().documents().all());
  }

  /** If the leader's log is damaged too, serving the export would hide the lost entries. */
  private boolean followsLeaderAfterDamage() {
    return role() instanceof RaftRole.Follower && AtomixStore.hasDamagedLog(settings.directory());
  }

  RollbackRecovery recovery() {
    return dataDirectory.recovery();
  }

  long appliedIndex() {
    return stateMachine().applied().index();
  }

  /**
   * Leadership starts only when an entry of the current term is committed and all earlier entries
   * are applied.
   */
  private void onRoleChange(Role role, long term) {
    leaderTerm = NEVER;
    endStartup(role);
    closeFollowerLogReaders(role);
    if (role == Role.LEADER) {
      stateMachine().applyAll(raft().getCommitIndex());
      leaderTerm = term;
      publishAddress(term);
    }
    changes.notifyListeners();
  }

  /**
   * Closes the leader's log readers when leadership ends. Atomix leaves them open and creates new
   * ones for the next term, leaking more than a megabyte of buffers each time.
   */
  private void closeFollowerLogReaders(Role role) {
    for (RaftMemberContext follower : raft().getCluster().getRemoteMemberStates()) {
      RaftLogReader reader = follower.getLogReader();
      if (reader != null && role != Role.LEADER) {
        reader.close();
      }
    }
  }

  private void publishAddress(long term) {
    if (!state().admitted().containsKey(settings.self())) {
      byte[] admit = new RaftCommand.Admit(term, settings.self(), settings.address()).encode();
      new CommandSubmitter(this, pendingCommits, settings.timing())
          .submitAsync(term, admit, new CompletableFuture<>());
    }
  }

  RaftRole role() {
    RaftContext raft = raft();
    long term = raft.getTerm();
    if (suspended.get()) {
      return new RaftRole.NoLeader(term);
    }
    return leaderTerm == term
        ? new RaftRole.Leader(term)
        : leader()
            .<RaftRole>map(leader -> new RaftRole.Follower(leader, term))
            .orElseGet(() -> new RaftRole.NoLeader(term));
  }

  private Optional<MemberId> leader() {
    return Optional.ofNullable(raft().getLeader())
        .map(leader -> LocalMembershipService.fromAtomix(leader.memberId()))
        .filter(leader -> !leader.equals(settings.self()));
  }

  StoreResult notLeader() {
    return new StoreResult.NotLeader(leader());
  }

  StoreResult submit(RaftCommand command) throws InterruptedException {
    if (suspendIfDiskFull()) {
      return new StoreResult.NotLeader(Optional.empty());
    }
    byte[] bytes = command.encode();
    int max = settings.limits().maxCommandBytes();
    return bytes.length > max
        ? new StoreResult.TooLarge(
            "the log entry has " + bytes.length + " bytes; the limit is " + max)
        : new CommandSubmitter(this, pendingCommits, settings.timing())
            .submit(command.term(), bytes);
  }

  SortedMap<MemberId, MemberAddress> members() {
    return addressBook.members(raft().getCluster(), settings);
  }

  FollowerTracker followerTracker() {
    return followerTracker;
  }

  /**
   * Runs the task on the Raft thread. If that thread has stopped, completes the result as not
   * written.
   */
  void execute(Runnable task, CompletableFuture<StoreResult> result) {
    try {
      execute(task);
    } catch (RejectedExecutionException e) {
      result.complete(notLeader());
    }
  }

  @Override
  public void execute(Runnable task) {
    raft().getThreadContext().execute(task);
  }

  @Override
  public long term() {
    return raft().getTerm();
  }

  @Override
  public long lastIndex() {
    return raft().getLogWriter().getLastIndex();
  }

  @Override
  public void stepDown(long newerTerm) {
    Role role = raft().getRole();
    if ((role == Role.LEADER || role == Role.CANDIDATE) && newerTerm > term()) {
      raft().transition(Role.FOLLOWER);
    }
  }

  @Override
  public void flush() {
    raft().getLogWriter().flush();
    // Atomix ignores a partial write, so an entry on a full disk must not be acknowledged.
    if (suspendIfDiskFull()) {
      throw new IllegalStateException("the disk of the Raft log is full");
    }
  }

  @Override
  public boolean canJoin(io.atomix.cluster.MemberId member) {
    return state().admitted().containsKey(LocalMembershipService.fromAtomix(member))
        || raft().getCluster().getMember(member) != null;
  }

  @Override
  public void onPoll() {
    changes.notifyListeners();
  }

  @Override
  public void fatal(String message, Throwable cause) {
    if (!closed && !suspendIfDiskFull()) {
      fatalHandler.onFatalError(message, cause);
    }
  }

  /**
   * On a full disk, stops taking part in Raft until the process restarts, and returns true. The
   * documents stay readable, so that the manager can report the problem. The restart happens when
   * there is free space again.
   */
  private boolean suspendIfDiskFull() {
    if (freeBytes() < settings.limits().minFreeBytes() && suspended.compareAndSet(false, true)) {
      System.err.println(
          "the disk of "
              + settings.directory()
              + " is full; the manager is read-only until space is freed");
      transport.close();
      changes.notifyListeners();
      Thread.startVirtualThread(this::restartWhenSpaceIsFree);
    }
    return suspended.get();
  }

  private void restartWhenSpaceIsFree() {
    try {
      execute(() -> raft().transition(Role.INACTIVE));
      while (!closed && freeBytes() - RESUME_FREE_BYTES < settings.limits().minFreeBytes()) {
        Thread.sleep(FREE_SPACE_POLL_INTERVAL);
      }
    } catch (InterruptedException | RejectedExecutionException e) {
      // Restarts now, because nothing else would.
    }
    if (!closed) {
      fatalHandler.onFatalError("restarting to resume", new IOException("the disk was full"));
    }
  }

  /** A disk that cannot be measured does not count as full. */
  private long freeBytes() {
    File directory = settings.directory().toFile();
    long free = directory.getUsableSpace();
    return free == 0 && directory.getTotalSpace() == 0 ? Long.MAX_VALUE : free;
  }

  @Override
  public void onApplied(StoreStateMachine.Applied applied) {
    hasApplied = true;
    exported = Optional.empty();
    try {
      addressBook.persist(raft().getCluster(), applied);
      dataDirectory
          .recovery()
          .onCommitted(new AckTracker.Position(raft().getTerm(), applied.index()));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the Raft members to disk", e);
    }
    dataDirectory.exporter().offer(applied);
    promoteIfCaughtUp(applied.index());
    changes.notifyListeners();
  }

  /**
   * Makes a learner request its promotion as soon as it has caught up. Atomix would wait for two
   * election timeouts, which also delays the next learner. Runs on the Raft thread. Atomix handles
   * the response and retries if necessary.
   */
  private void promoteIfCaughtUp(long applied) {
    RaftClusterContext cluster = raft().getCluster();
    if (!promotionRequested
        && raft().getRole() == Role.PROMOTABLE
        && applied >= cluster.getConfiguration().index()) {
      promotionRequested = true;
      CompletableFuture<?> ignored =
          cluster
              .getMember(LocalMembershipService.toAtomix(settings.self()))
              .promote(RaftMember.Type.ACTIVE);
    }
  }

  @Override
  public void close() {
    halt(() -> raft().transition(Role.INACTIVE));
    raft().close();
    dataDirectory.close();
  }

  /** Stops all communication and runs a final task on the Raft thread. */
  void halt(Runnable lastTask) {
    closed = true;
    transport.close();
    CompletableFuture<Boolean> stopped = new CompletableFuture<>();
    try {
      execute(() -> {
        lastTask.run();
        stopped.complete(true);
      });
      stopped.get(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException | RejectedExecutionException e) {
      // The Raft thread has already stopped.
    }
  }
}
