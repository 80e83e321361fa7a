package org.personalcontainers.manager.store.atomix;

import io.atomix.raft.protocol.PollRequest;
import io.atomix.raft.protocol.PollResponse;
import io.atomix.raft.protocol.RaftRequest;
import io.atomix.raft.protocol.RaftResponse;
import io.atomix.raft.protocol.RaftResponse.Status;
import io.atomix.raft.protocol.VoteRequest;
import io.atomix.raft.protocol.VoteResponse;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.personalcontainers.manager.store.atomix.RaftSafetyInterceptor.Callbacks;
import org.personalcontainers.manager.store.atomix.RaftSafetyInterceptor.Rule;
import org.personalcontainers.manager.store.atomix.VoteRecord.Decision;

/** The election rules of {@link RaftSafetyInterceptor}. */
record ElectionRules(
    Set<Rule> rules,
    VoteRecord votes,
    DurableSnapshotStore snapshots,
    RollbackRecovery recovery,
    Callbacks callbacks) {
  private boolean isRecovering() {
    return !isDisabled(Rule.NO_VOTE_AFTER_ROLLBACK) && recovery.target().isPresent();
  }

  private boolean isDisabled(Rule rule) {
    return !rules.contains(rule);
  }

  CompletableFuture<RaftResponse> handleVote(
      VoteRequest request, Function<RaftRequest, CompletableFuture<RaftResponse>> handler) {
    if (isRecovering()
        || alreadyVoted(request)
        || isBehindSnapshot(request.lastLogTerm(), request.lastLogIndex())) {
      return CompletableFuture.completedFuture(reject(request));
    }
    return handler
        .apply(request)
        .thenApply(
            response -> isGranted(response) && cannotVote(request) ? reject(request) : response);
  }

  private boolean alreadyVoted(VoteRequest request) {
    return !isDisabled(Rule.ONE_VOTE_PER_TERM)
        && votes.check(request.term(), request.candidate()) == Decision.DENIED;
  }

  private static boolean isGranted(RaftResponse response) {
    return response instanceof VoteResponse vote && vote.status() == Status.OK && vote.voted();
  }

  private boolean cannotVote(VoteRequest request) {
    return isRecovering()
        || (!isDisabled(Rule.ONE_VOTE_PER_TERM) && recordVote(request) == Decision.DENIED);
  }

  private Decision recordVote(VoteRequest request) {
    try {
      return votes.grant(request.term(), request.candidate());
    } catch (IOException e) {
      callbacks.fatal("cannot write the vote to disk", e);
      return Decision.DENIED;
    }
  }

  private VoteResponse reject(VoteRequest request) {
    return VoteResponse.builder()
        .withStatus(Status.OK)
        .withTerm(Math.max(request.term(), callbacks.term()))
        .withVoted(false)
        .build();
  }

  private boolean isBehindSnapshot(long term, long index) {
    return !isDisabled(Rule.SNAPSHOT_COUNTS_AS_LOG)
        && snapshots
            .newest()
            .filter(snapshot ->
                term < snapshot.term() || (term == snapshot.term() && index < snapshot.index()))
            .isPresent();
  }

  CompletableFuture<RaftResponse> handlePoll(
      PollRequest request, Function<RaftRequest, CompletableFuture<RaftResponse>> handler) {
    return handler
        .apply(request)
        .thenApply(response ->
            response instanceof PollResponse poll
                    && (isRecovering()
                        || isBehindSnapshot(request.lastLogTerm(), request.lastLogIndex()))
                ? rejectPoll(poll.term())
                : response);
  }

  static PollResponse rejectPoll(long term) {
    return PollResponse.builder().withStatus(Status.OK).withTerm(term).withAccepted(false).build();
  }

  CompletableFuture<RaftResponse> requestVote(
      VoteRequest request, Function<RaftRequest, CompletableFuture<RaftResponse>> sender) {
    return cannotVote(request)
        ? CompletableFuture.failedFuture(
            new IllegalStateException("cannot vote in term " + request.term()))
        : sender.apply(withSnapshot(request));
  }

  private Optional<StoredSnapshot> snapshotForEmptyLog(long lastLogIndex) {
    return lastLogIndex == 0 && !isDisabled(Rule.SNAPSHOT_COUNTS_AS_LOG)
        ? snapshots.newest()
        : Optional.empty();
  }

  private VoteRequest withSnapshot(VoteRequest request) {
    return snapshotForEmptyLog(request.lastLogIndex())
        .map(snapshot ->
            VoteRequest.builder()
                .withTerm(request.term())
                .withCandidate(request.candidate())
                .withLastLogIndex(snapshot.index())
                .withLastLogTerm(snapshot.term())
                .build())
        .orElse(request);
  }

  PollRequest withSnapshot(PollRequest request) {
    return snapshotForEmptyLog(request.lastLogIndex())
        .map(snapshot ->
            PollRequest.builder()
                .withTerm(request.term())
                .withCandidate(request.candidate())
                .withLastLogIndex(snapshot.index())
                .withLastLogTerm(snapshot.term())
                .build())
        .orElse(request);
  }
}
