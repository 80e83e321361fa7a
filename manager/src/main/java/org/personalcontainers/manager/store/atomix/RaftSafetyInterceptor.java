package org.personalcontainers.manager.store.atomix;

import io.atomix.cluster.MemberId;
import io.atomix.raft.RaftError;
import io.atomix.raft.protocol.AppendRequest;
import io.atomix.raft.protocol.AppendResponse;
import io.atomix.raft.protocol.ConfigureRequest;
import io.atomix.raft.protocol.InstallRequest;
import io.atomix.raft.protocol.JoinRequest;
import io.atomix.raft.protocol.JoinResponse;
import io.atomix.raft.protocol.PollRequest;
import io.atomix.raft.protocol.RaftRequest;
import io.atomix.raft.protocol.RaftResponse;
import io.atomix.raft.protocol.RaftResponse.Status;
import io.atomix.raft.protocol.VoteRequest;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Intercepts Raft messages to work around defects in Atomix, one per {@link Rule}. Requests arrive
 * on any thread; all access to Atomix runs on the Raft thread.
 */
final class RaftSafetyInterceptor {
  /**
   * The workarounds. Each constant describes the defect that it fixes; tests disable one at a time.
   */
  enum Rule {
    /** Atomix acknowledges an append before the entries are on disk. */
    FLUSH_BEFORE_ACK,
    /** Atomix forgets its vote when it finds or loses a leader in the same term. */
    ONE_VOTE_PER_TERM,
    /** Atomix votes for any candidate while its log is empty, even if it has a snapshot. */
    SNAPSHOT_COUNTS_AS_LOG,
    /**
     * Atomix stays leader in a newer term that it learns of from a configure or install request.
     */
    STEP_DOWN_FIRST,
    /** Atomix does not detect that its disk was rolled back to an older image. */
    NO_VOTE_AFTER_ROLLBACK,
    /**
     * Atomix lets one member that misses heartbeats depose a leader that the others still follow.
     */
    NO_POLL_WHILE_FOLLOWING,
    /** Atomix lets any node join. */
    ONLY_ADMITTED_JOIN,
    /** Atomix retries a rejected join without a delay. */
    JOIN_BACKOFF,
    /** Atomix discards its log when it receives the first entry again. */
    IGNORE_REPEATED_FIRST_ENTRY
  }

  static final Set<Rule> ALL_RULES = Set.of(Rule.values());

  private static final long JOIN_BACKOFF_MILLIS = 250;

  private final Set<Rule> rules;
  private final ElectionRules electionRules;
  private final Callbacks callbacks;
  private final AtomicInteger unflushed = new AtomicInteger();
  private final Duration electionTimeout;

  /** Until this time, the leader's last heartbeat counts as recent. */
  private volatile long followingUntil = System.nanoTime();

  /** The operations that the interceptor needs from its Raft node. */
  interface Callbacks {
    /**
     * Runs a task on the Raft thread. The methods below, up to {@link #canJoin}, must be called
     * there unless noted.
     */
    void execute(Runnable task);

    /** Flushes the log to disk. */
    void flush();

    /** Turns a leader or candidate of an earlier term into a follower. */
    void stepDown(long newerTerm);

    /** Returns the current term. Can be called from any thread. */
    long term();

    /** Returns the last log index, or 0. Can be called from any thread. */
    long lastIndex();

    boolean canJoin(MemberId member);

    /** Called when this member starts a pre-vote. */
    void onPoll();

    void fatal(String message, Throwable cause);
  }

  RaftSafetyInterceptor(
      Set<Rule> rules,
      VoteRecord votes,
      DurableSnapshotStore snapshots,
      RollbackRecovery recovery,
      Duration electionTimeout,
      Callbacks callbacks) {
    this.rules = Set.copyOf(rules);
    this.electionTimeout = electionTimeout;
    electionRules = new ElectionRules(this.rules, votes, snapshots, recovery, callbacks);
    this.callbacks = callbacks;
  }

  /** Intercepts a request from another member before the handler receives it. */
  CompletableFuture<RaftResponse> incoming(
      RaftRequest request, Function<RaftRequest, CompletableFuture<RaftResponse>> handler) {
    return switch (request) {
      case AppendRequest append when repeatsFirstEntry(append) -> completed(errorResponse());
      case AppendRequest append -> append(append, handler);
      case VoteRequest vote -> electionRules.handleVote(vote, handler);
      case PollRequest _ when isFollowing() ->
          completed(ElectionRules.rejectPoll(callbacks.term()));
      case PollRequest poll -> electionRules.handlePoll(poll, handler);
      case ConfigureRequest configure -> stepDownAndHandle(configure.term(), configure, handler);
      case InstallRequest install -> stepDownAndHandle(install.currentTerm(), install, handler);
      case JoinRequest join -> join(join, handler);
      default -> handler.apply(request);
    };
  }

  /** Intercepts a request to another member before it is sent. */
  CompletableFuture<RaftResponse> outgoing(
      RaftRequest request, Function<RaftRequest, CompletableFuture<RaftResponse>> sender) {
    return switch (request) {
      case VoteRequest vote -> electionRules.requestVote(vote, sender);
      case PollRequest poll -> {
        callbacks.onPoll();
        yield sender.apply(electionRules.withSnapshot(poll));
      }
      case JoinRequest join -> delayIfFailed(sender.apply(join));
      default -> sender.apply(request);
    };
  }

  private boolean isFollowing() {
    return !isDisabled(Rule.NO_POLL_WHILE_FOLLOWING) && System.nanoTime() - followingUntil < 0;
  }

  private boolean isDisabled(Rule rule) {
    return !rules.contains(rule);
  }

  /**
   * One member bootstraps the group, so all logs start with the same entry. The leader sends it
   * only to empty logs. If it reaches a non-empty log, it was delayed in transit and is treated as
   * lost.
   */
  private boolean repeatsFirstEntry(AppendRequest request) {
    return !isDisabled(Rule.IGNORE_REPEATED_FIRST_ENTRY)
        && request.prevLogTerm() == 0
        && !request.entries().isEmpty()
        && callbacks.lastIndex() > 0;
  }

  /** The leader's next heartbeat finds out where this log ends. */
  private static AppendResponse errorResponse() {
    return AppendResponse.builder()
        .withStatus(Status.ERROR)
        .withError(RaftError.Type.ILLEGAL_MEMBER_STATE)
        .build();
  }

  /**
   * Also flushes for an empty append while earlier entries are not on disk, because its response
   * acknowledges them.
   */
  private CompletableFuture<RaftResponse> append(
      AppendRequest request, Function<RaftRequest, CompletableFuture<RaftResponse>> handler) {
    if (request.term() >= callbacks.term()) {
      // Half the timeout, so that it has expired when the first member polls after a leader's
      // death.
      followingUntil = System.nanoTime() + electionTimeout.toNanos() / 2;
    }
    boolean hasEntries = !request.entries().isEmpty();
    if (isDisabled(Rule.FLUSH_BEFORE_ACK) || (!hasEntries && unflushed.get() == 0)) {
      return handler.apply(request);
    }
    unflushed.incrementAndGet();
    return handler
        .apply(request)
        .thenCompose(response -> isAck(response) ? afterFlush(response) : completed(response))
        .whenComplete((response, error) -> unflushed.decrementAndGet());
  }

  private static boolean isAck(RaftResponse response) {
    return response instanceof AppendResponse append
        && append.status() == Status.OK
        && append.succeeded();
  }

  private CompletableFuture<RaftResponse> afterFlush(RaftResponse response) {
    CompletableFuture<RaftResponse> flushed = new CompletableFuture<>();
    onRaftThread(() -> {
      callbacks.flush();
      flushed.complete(response);
    });
    return flushed;
  }

  /** A failure here is fatal, because the disk contents are unknown after a failed fsync. */
  private void onRaftThread(Runnable task) {
    callbacks.execute(() -> {
      try {
        task.run();
      } catch (RuntimeException e) {
        callbacks.fatal("cannot write the Raft log to disk", e);
        throw e;
      }
    });
  }

  /** Makes a leader or candidate step down before it handles a request with a newer term. */
  private CompletableFuture<RaftResponse> stepDownAndHandle(
      long term,
      RaftRequest request,
      Function<RaftRequest, CompletableFuture<RaftResponse>> handler) {
    if (isDisabled(Rule.STEP_DOWN_FIRST)) {
      return handler.apply(request);
    }
    CompletableFuture<Void> steppedDown = new CompletableFuture<>();
    onRaftThread(() -> {
      callbacks.stepDown(term);
      steppedDown.complete(null);
    });
    return steppedDown.thenCompose(done -> handler.apply(request));
  }

  private CompletableFuture<RaftResponse> join(
      JoinRequest request, Function<RaftRequest, CompletableFuture<RaftResponse>> handler) {
    return isDisabled(Rule.ONLY_ADMITTED_JOIN) || callbacks.canJoin(request.member().memberId())
        ? handler.apply(request)
        : completed(
            JoinResponse.builder()
                .withStatus(Status.ERROR)
                .withError(RaftError.Type.ILLEGAL_MEMBER_STATE)
                .build());
  }

  private CompletableFuture<RaftResponse> delayIfFailed(CompletableFuture<RaftResponse> response) {
    if (isDisabled(Rule.JOIN_BACKOFF)) {
      return response;
    }
    return response
        .handle((result, error) -> error == null && result.status() == Status.OK)
        .thenCompose(joined -> joined ? response : delay(response));
  }

  private static CompletableFuture<RaftResponse> delay(CompletableFuture<RaftResponse> response) {
    Executor delayed =
        CompletableFuture.delayedExecutor(JOIN_BACKOFF_MILLIS, TimeUnit.MILLISECONDS);
    return CompletableFuture.runAsync(() -> {}, delayed).thenCompose(ignored -> response);
  }

  private static CompletableFuture<RaftResponse> completed(RaftResponse response) {
    return CompletableFuture.completedFuture(response);
  }
}
