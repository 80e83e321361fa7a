package org.personalcontainers.manager.store.atomix;

import io.atomix.raft.RaftServer.Role;
import io.atomix.raft.cluster.RaftMember;
import io.atomix.raft.impl.RaftContext;
import io.atomix.raft.protocol.LeaveRequest;
import io.atomix.raft.protocol.LeaveResponse;
import io.atomix.raft.protocol.RaftResponse.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentSet;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.FollowerProgress;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.StoredDocument;

/** The document store, implemented as a member of an Atomix Raft group. */
public final class AtomixStore implements DocumentStore {
  /** The number of concurrent commits. Further callers wait. */
  private static final int MAX_CALLERS = 32;

  private static final Duration MEMBERSHIP_RETRY_DELAY = Duration.ofMillis(250);

  /**
   * Silenced because Atomix logs every unreachable member once per second. The manager reports it
   * once.
   */
  private static final Logger ATOMIX_LOGGER = Logger.getLogger("io.atomix");

  private final RaftSettings settings;
  private final RaftNode node;
  private final Semaphore callers = new Semaphore(MAX_CALLERS, true);
  private final Semaphore membershipLock = new Semaphore(1, true);

  static {
    ATOMIX_LOGGER.setLevel(Level.SEVERE);
  }

  private AtomixStore(RaftSettings settings, RaftNode node) {
    this.settings = settings;
    this.node = node;
  }

  /** Returns whether the directory contains the data of a Raft member. */
  public static boolean existsIn(Path directory) {
    return MemberMetadata.existsIn(directory);
  }

  /** Returns whether a damaged log file was found at a start and has not been deleted since. */
  public static boolean hasDamagedLog(Path directory) {
    return Files.exists(LogDamageCheck.quarantine(directory));
  }

  /** Returns the members that are recorded in the directory. The store need not be open. */
  public static Set<MemberId> knownMembers(Path directory) throws IOException {
    return new MembershipFiles(directory).loadAddresses().keySet();
  }

  /**
   * Creates a Raft group with this member as its only voter.
   *
   * @param group a name that no other group has ever had, even one with the same members
   * @throws IOException if the directory is in use or already contains a member
   */
  public static AtomixStore bootstrap(
      RaftSettings settings, String group, RaftTransport transport, FatalErrorHandler fatalHandler)
      throws IOException {
    AtomicFiles.createDirectory(settings.directory());
    new MemberMetadata(MemberMetadata.Origin.BOOTSTRAPPED, group, settings.self())
        .create(settings.directory());
    return open(settings, transport, fatalHandler);
  }

  /**
   * Starts a new member that joins the group as soon as the leader admits it. Returns immediately.
   *
   * @param known the existing members and their addresses
   * @throws IOException if the directory is in use or already contains a member
   */
  public static AtomixStore join(
      RaftSettings settings,
      String group,
      SortedMap<MemberId, MemberAddress> known,
      RaftTransport transport,
      FatalErrorHandler fatalHandler)
      throws IOException {
    AtomicFiles.createDirectory(settings.directory());
    new MembershipFiles(settings.directory()).save(known);
    new MemberMetadata(MemberMetadata.Origin.JOINED, group, settings.self())
        .create(settings.directory());
    return open(settings, transport, fatalHandler);
  }

  /**
   * Restarts a member that was created by {@link #bootstrap} or {@link #join}.
   *
   * @throws IOException if the data is missing, corrupt, or belongs to another member
   */
  public static AtomixStore open(
      RaftSettings settings, RaftTransport transport, FatalErrorHandler fatalHandler)
      throws IOException {
    return open(settings, transport, fatalHandler, RaftSafetyInterceptor.ALL_RULES);
  }

  static AtomixStore open(
      RaftSettings settings,
      RaftTransport transport,
      FatalErrorHandler fatalHandler,
      Set<RaftSafetyInterceptor.Rule> rules)
      throws IOException {
    return new AtomixStore(settings, RaftNode.start(settings, transport, fatalHandler, rules));
  }

  RaftNode node() {
    return node;
  }

  /**
   * Registers a listener that runs once if this member's disk turns out to lack entries that the
   * member acknowledged. It runs on a store thread and must not block or throw.
   */
  public void onDiskRollback(Runnable listener) {
    CompletableFuture<?> ignored = node.recovery().detected().thenRun(listener);
  }

  @Override
  public RaftRole role() {
    return node.role();
  }

  @Override
  public void onChange(Runnable listener) {
    node.changes().addListener(listener);
  }

  @Override
  public SortedMap<DocumentName, StoredDocument> all() {
    return node.documents();
  }

  @Override
  public SortedMap<MemberId, MemberAddress> members() {
    return node.members();
  }

  @Override
  public SortedMap<MemberId, FollowerProgress> followers() {
    SortedMap<MemberId, FollowerProgress> followers = new TreeMap<>();
    if (role() instanceof RaftRole.Leader) {
      long committed = node.appliedIndex();
      for (var member : members().keySet()) {
        followers.put(member, node.followerTracker().progress(member, committed));
      }
      followers.remove(settings.self());
    }
    return followers;
  }

  @Override
  public StoreResult commit(long term, List<DocumentWrite> writes) {
    Optional<StoreResult.TooLarge> tooLarge = DocumentSet.validate(writes);
    return tooLarge.isPresent()
        ? tooLarge.get()
        : submit(new RaftCommand.Commit(term, List.copyOf(writes)));
  }

  @Override
  public StoreResult confirmLeadership(long term) {
    return submit(new RaftCommand.Commit(term, List.of()));
  }

  private StoreResult submit(RaftCommand command) {
    return withPermit(callers, () -> node.submit(command));
  }

  private interface Operation {
    StoreResult run() throws InterruptedException;
  }

  /** An interrupt ends the wait, and the interrupt status is kept. */
  private StoreResult withPermit(Semaphore permits, Operation operation) {
    try {
      if (!permits.tryAcquire(
          settings.timing().requestTimeout().toMillis(), TimeUnit.MILLISECONDS)) {
        return new StoreResult.Unknown(
            "too many concurrent requests to the Raft store; nothing was written");
      }
      try {
        return operation.run();
      } finally {
        permits.release();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new StoreResult.Unknown("interrupted");
    }
  }

  @Override
  public StoreResult add(MemberId member, MemberAddress address) {
    return withPermit(
        membershipLock,
        () -> runAsLeader(term -> admit(term, member, address), term -> awaitJoin(term, member)));
  }

  @Override
  public StoreResult remove(MemberId member) {
    return withPermit(
        membershipLock,
        () ->
            runAsLeader(
                term -> dismiss(term, member), term -> removeFromConfiguration(term, member)));
  }

  /** One phase of a membership change. */
  private interface Phase {
    StoreResult run(long term) throws InterruptedException;
  }

  /** Runs the second phase only after the first is committed. */
  private StoreResult runAsLeader(Phase first, Phase second) throws InterruptedException {
    if (!(role() instanceof RaftRole.Leader(long term))) {
      return node.notLeader();
    }
    StoreResult firstResult = first.run(term);
    return firstResult instanceof StoreResult.Committed ? second.run(term) : firstResult;
  }

  private StoreResult admit(long term, MemberId member, MemberAddress address) {
    boolean known = address.equals(node.state().admitted().get(member));
    return known ? confirmLeadership(term) : submit(new RaftCommand.Admit(term, member, address));
  }

  /** The leader cannot dismiss itself. It only ensures that a quorum has all of its entries. */
  private StoreResult dismiss(long term, MemberId member) {
    return member.equals(settings.self())
        ? confirmLeadership(term)
        : submit(new RaftCommand.Dismiss(term, member));
  }

  /**
   * The join entry can stall at the end of the log like any last write. A quorum round commits it.
   */
  private StoreResult awaitJoin(long term, MemberId member) throws InterruptedException {
    long deadline = System.nanoTime() + settings.timing().requestTimeout().toNanos();
    do {
      node.changes().await(() -> joinResult(member).isPresent(), settings.timing().nudgeInterval());
    } while (joinResult(member).isEmpty()
        && (!isJoining(member) || confirmLeadership(term) instanceof StoreResult.Committed)
        && System.nanoTime() < deadline);
    return joinResult(member)
        .orElseGet(() ->
            new StoreResult.Unknown("member " + member + " is admitted but has not joined yet"));
  }

  /** Avoids a write to every disk each second for a member that cannot connect for days. */
  private boolean isJoining(MemberId member) {
    return node.raft().getCluster().getMember(LocalMembershipService.toAtomix(member)) != null;
  }

  private Optional<StoreResult> joinResult(MemberId member) {
    return isVoter(member)
        ? Optional.of(new StoreResult.Committed(node.appliedIndex()))
        : notLeaderResult();
  }

  /** Returns whether the member is a voter in a committed configuration. */
  private boolean isVoter(MemberId member) {
    return MemberAddressBook.isVoter(
        member, node.raft().getCluster().getConfiguration(), node.appliedIndex());
  }

  private Optional<StoreResult> notLeaderResult() {
    return role() instanceof RaftRole.Leader ? Optional.empty() : Optional.of(node.notLeader());
  }

  /**
   * Retries while another membership change is in progress. Before each retry, a quorum round
   * commits the pending change, which Atomix already treats as done.
   */
  private StoreResult removeFromConfiguration(long term, MemberId member)
      throws InterruptedException {
    long deadline = System.nanoTime() + settings.timing().requestTimeout().toNanos();
    StoreResult result = MemberRemoval.remove(node, member, settings.timing().nudgeInterval());
    while (result instanceof StoreResult.Unknown && System.nanoTime() < deadline) {
      TimeUnit.NANOSECONDS.sleep(MEMBERSHIP_RETRY_DELAY.toNanos());
      result = confirmLeadership(term);
      if (result instanceof StoreResult.Committed) {
        result = MemberRemoval.remove(node, member, settings.timing().nudgeInterval());
      }
    }
    return result;
  }

  @Override
  public void close() {
    node.close();
  }

  /**
   * Removes a member on its behalf, because it may be unreachable. If the member is the leader
   * itself, the leader steps down.
   */
  private static final class MemberRemoval {
    /**
     * For one election, the former leader waits this many times longer than the others before it
     * becomes a candidate.
     */
    private static final int ELECTION_TIMEOUT_FACTOR = 4;

    /**
     * Returns an unknown result while another membership change is in progress. Atomix treats a
     * leaving member as already removed, so only a quorum round proves that the removal is durable.
     */
    static StoreResult remove(RaftNode node, MemberId member, Duration timeout)
        throws InterruptedException {
      CompletableFuture<StoreResult> result = new CompletableFuture<>();
      node.execute(() -> start(node, member, result), result);
      try {
        return result.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
      } catch (TimeoutException | ExecutionException e) {
        return new StoreResult.Unknown("the other Raft members are not responding");
      }
    }

    /** Runs on the Raft thread. */
    private static void start(
        RaftNode node, MemberId member, CompletableFuture<StoreResult> result) {
      var id = LocalMembershipService.toAtomix(member);
      RaftMember raftMember = node.raft().getCluster().getMember(id);
      if (node.raft().getRole() != Role.LEADER) {
        result.complete(node.notLeader());
      } else if (id.equals(node.raft().localMemberId())) {
        result.complete(stepDown(node));
      } else if (raftMember == null) {
        result.complete(new StoreResult.Committed(node.appliedIndex()));
      } else {
        CompletableFuture<LeaveResponse> ignored =
            node.raft()
                .getRaftRole()
                .onLeave(LeaveRequest.builder().withMember(raftMember).build())
                .whenComplete((response, error) -> result.complete(toResult(response, error)));
      }
    }

    /**
     * Makes the leader a follower, so that another member is elected. Returns an unknown result
     * while entries are uncommitted: in a group of two, a follower that lacks them cannot be
     * elected.
     */
    private static StoreResult stepDown(RaftNode node) {
      RaftContext raft = node.raft();
      if (raft.getLogWriter().getLastIndex() > raft.getCommitIndex()) {
        return new StoreResult.Unknown("a write is in progress");
      }
      // A follower sets its first timer during the transition. Later timers use the normal timeout.
      Duration normalTimeout = raft.getElectionTimeout();
      raft.setElectionTimeout(normalTimeout.multipliedBy(ELECTION_TIMEOUT_FACTOR));
      raft.transition(Role.FOLLOWER);
      raft.setElectionTimeout(normalTimeout);
      return node.notLeader();
    }

    private static StoreResult toResult(LeaveResponse response, Throwable error) {
      return error == null && response.status() == Status.OK
          ? new StoreResult.Committed(response.index())
          : new StoreResult.Unknown("another Raft membership change is in progress");
    }
  }
}
