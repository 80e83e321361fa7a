package org.personalcontainers.manager.api;

import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ApplySpecResult;
import org.personalcontainers.core.api.EventSubject;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.PlanResponse;
import org.personalcontainers.core.api.RecoveryResult;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.tree.FileProblem;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.manager.events.EventLog;
import org.personalcontainers.manager.history.LineDiff;
import org.personalcontainers.manager.history.SpecHistory;
import org.personalcontainers.manager.reconciler.ClusterState;
import org.personalcontainers.manager.reconciler.CommitResult;
import org.personalcontainers.manager.reconciler.ReconcilePass;
import org.personalcontainers.manager.reconciler.StateChangeRequest;
import org.personalcontainers.manager.stack.StackRepository;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.user.StackAuthorizer;

/** Shared by all endpoints: reads the cluster state and the observations, and commits changes. */
record ApiContext(ClusterAccess cluster, InstantSource clock, EventLog eventLog) {
  /** Whether a request is applied or only validated. */
  enum RunMode {
    DRY_RUN,
    APPLY
  }

  static RunMode runMode(ApiRequest apiRequest) {
    return apiRequest.isSet(ApiParameters.DRY_RUN) ? RunMode.DRY_RUN : RunMode.APPLY;
  }

  ClusterState state() {
    RaftRole before = cluster.raftRole();
    return cluster.state().orElseThrow(() -> stateUnavailable(before));
  }

  /**
   * A leader has read the whole log, so missing state means that bootstrap was interrupted before
   * its first commit.
   */
  private ApiException stateUnavailable(RaftRole before) {
    return cluster.isMember() && !(before instanceof RaftRole.Leader)
        ? ApiException.noLeader(
            "the manager on this node has just started and has not received the cluster state yet",
            "try again; running services are not affected")
        : ApiException.noCluster(
            "the manager on this node is not part of a cluster",
            "to create a cluster, or to see which cluster this node belongs to, run: pcctl cluster"
                + " bootstrap");
  }

  Attribution attribution(ApiRequest apiRequest) {
    return new Attribution(apiRequest.actor(), clock.instant());
  }

  /** Records a change that the request made. */
  void recordEvent(ApiRequest apiRequest, EventType type, EventSubject subject, String message) {
    eventLog.record(type, subject, apiRequest.caller().actor(), message);
  }

  StackAuthorizer stackAuthorizer(ApiRequest apiRequest) {
    return new StackAuthorizer(apiRequest.caller(), state(), stackRepository());
  }

  SpecHistory history() {
    return new SpecHistory(cluster.documents());
  }

  StackRepository stackRepository() {
    return new StackRepository(cluster.documents());
  }

  ReconcilePass lastPass() {
    state();
    return cluster.lastPass().orElseThrow(this::passUnavailable);
  }

  /** Combines the given state with the latest observations. Only the leader has observations. */
  PlanningInput planningInput(ClusterState state) {
    return cluster
        .lastPass()
        .map(pass -> state.planningInput(pass.input()))
        .orElseGet(() -> state.planningInput(Collections.emptySortedMap()));
  }

  /**
   * Returns this manager's last pass, or else the observations cached from a leader. A stalled
   * leader also uses the cached ones, because otherwise each of its attempts would appear as a
   * status change.
   */
  ClusterSnapshot snapshot() {
    ClusterState state = state();
    if (state.supersededBy().isPresent()) {
      throw staleState(state);
    }
    return cluster
        .lastPass()
        .filter(_ -> cluster.stallReason().isEmpty())
        .map(ClusterSnapshot::of)
        .or(
            () ->
                cluster
                    .peers()
                    .cachedObservations()
                    .map(cached -> ClusterSnapshot.of(state, cached)))
        .orElseThrow(this::passUnavailable);
  }

  private ApiException passUnavailable() {
    return switch (cluster.raftRole()) {
      case RaftRole.Leader leader when state().supersededBy().isPresent() -> staleState(state());
      case RaftRole.Leader leader ->
          cluster
              .stallReason()
              .map(ApiContext::leaderStalled)
              .orElseGet(ApiContext::notObservedYet);
      case RaftRole.Follower(var leader, var term) ->
          ApiException.noLeader(
              "this manager is a follower; the leader is " + leader.node(),
              "send the request to " + leader.node());
      case RaftRole.NoLeader none when cluster.missingKey().isPresent() ->
          ApiException.unavailable(
              "this manager does not have encryption key %s and cannot become leader"
                  .formatted(cluster.missingKey().get()),
              "start another manager, which sends the key to this one, or restore"
                  + " /var/lib/personal-containers/manager/vault.json from a backup and restart"
                  + " this manager; running services are not affected");
      case RaftRole.NoLeader none ->
          ApiException.noLeader(
              "the cluster has no leader: an election is in progress, or the managers have lost"
                  + " quorum",
              "try again; running services are not affected");
    };
  }

  private static ApiException leaderStalled(String reason) {
    return ApiException.noLeader(
        "this manager is the leader but cannot reconcile: " + reason,
        "the manager retries automatically; if this persists, check whether its disk is full or"
            + " slow: df -h /var/lib; journalctl -u personal-containers-manager");
  }

  private static ApiException notObservedYet() {
    return ApiException.noLeader(
        "the leader is still collecting the status of the nodes", "try again");
  }

  /** The leader does not reconcile until the operator recovers the cluster. */
  private static ApiException staleState(ClusterState state) {
    return ApiException.conflict(
        "reconciliation is stopped: this manager's data is at revision %d, but the nodes have seen revision %d"
            .formatted(state.ledger().revision(), state.supersededBy().orElseThrow().revision()),
        "start this manager from its most recent disk or backup; if that is lost, run: pcctl"
            + " cluster recover --dry-run");
  }

  RecoveryResult recover(ApiRequest apiRequest) {
    ClusterState state = state();
    Fence highestFence =
        state
            .supersededBy()
            .orElseThrow(
                () ->
                    ApiException.conflict(
                        "nothing to recover: this manager's data is up to date",
                        "to check the cluster, run: pcctl cluster status"));
    if (runMode(apiRequest) == RunMode.APPLY) {
      switch (cluster.recover()) {
        case StoreResult.Committed done ->
            recordEvent(
                apiRequest,
                EventType.CLUSTER_RECOVERED,
                EventSubject.CLUSTER,
                "recovered the cluster from revision " + state.ledger().revision());
        case StoreResult.Unknown(String reason) -> throw new UnknownOutcomeException(reason);
        case StoreResult other ->
            throw ApiException.unavailable(
                "the recovered cluster state could not be saved", "try again");
      }
    }
    return new RecoveryResult(state.ledger().revision(), highestFence.revision());
  }

  Optional<NodeName> leader(NodeName self) {
    return switch (cluster.raftRole()) {
      case RaftRole.Leader leader -> Optional.of(self);
      case RaftRole.Follower(var leader, var term) -> Optional.of(leader.node());
      case RaftRole.NoLeader none -> Optional.empty();
    };
  }

  ClusterSpec parseSpec(String yaml) {
    return switch (ClusterYaml.parse("cluster.yml", yaml)) {
      case ClusterSpecResult.Valid(ClusterSpec spec, var origins) -> spec;
      case ClusterSpecResult.Invalid(List<FileProblem> problems) ->
          throw ApiException.invalidSpec(problems);
    };
  }

  /** Previews the plan for the given state, using the latest observations. */
  PlanResponse plan(ClusterState state) {
    return PlanView.preview(state.planningInput(lastPass().input()));
  }

  /** Returns the cluster state that applying the given cluster.yml would produce. */
  ClusterState stateWithSpec(String yaml, ApiRequest apiRequest) {
    ClusterState state = state();
    return new SpecUpdate(state.ledger().revision(), yaml, "")
        .toChange(this, apiRequest)
        .validatedNextState(state)
        .state();
  }

  /** Applies a spec update. Writes nothing for a dry run or if the text is unchanged. */
  ApplySpecResult applySpec(
      SpecUpdate update, ApiRequest apiRequest, EventType type, EventSubject subject)
      throws InterruptedException {
    ClusterState state = state();
    ApplySpecChange change = update.toChange(this, apiRequest);
    if (update.revision() != state.ledger().revision()) {
      throw change.outdated(state);
    }
    String before = history().yaml(state);
    if (update.yaml().equals(before) && update.removed().isEmpty()) {
      return new ApplySpecResult(
          ApplySpecResult.Outcome.UNCHANGED, update.revision(), "", plan(state));
    }
    ClusterState next = change.validatedNextState(state).state();
    PlanResponse plan = plan(next);
    String diff = LineDiff.of(before, update.yaml());
    if (runMode(apiRequest) == RunMode.DRY_RUN) {
      return new ApplySpecResult(ApplySpecResult.Outcome.DRY_RUN, update.revision(), diff, plan);
    }
    commit(change);
    recordEvent(
        apiRequest,
        type,
        subject,
        "changed cluster.yml to revision " + next.ledger().revision() + ": " + update.reason());
    return new ApplySpecResult(
        ApplySpecResult.Outcome.CHANGED, next.ledger().revision(), diff, plan);
  }

  private void commit(ApplySpecChange change) throws InterruptedException {
    switch (cluster.change(change)) {
      case CommitResult.Committed done -> {}
      case CommitResult.Rejected(String reason) -> throw rejection(change, reason);
      case CommitResult.Unknown(String reason) -> throw new UnknownOutcomeException(reason);
    }
  }

  private ApiException rejection(ApplySpecChange change, String reason) {
    ClusterState current = state();
    return current.ledger().revision() == change.revision()
        ? ApiException.noLeader(reason, "try again")
        : change.outdated(current);
  }

  /** Commits a change to the cluster state that does not modify the spec. */
  void change(StateChangeRequest change) throws InterruptedException {
    RejectionCapturingChange validated = new RejectionCapturingChange(change);
    switch (cluster.change(validated)) {
      case CommitResult.Committed done -> {}
      case CommitResult.Rejected(String reason) -> throw validated.toException(reason);
      case CommitResult.Unknown(String reason) -> throw new UnknownOutcomeException(reason);
    }
  }

  /**
   * Commits a change that is validated against stored stacks and secrets, so no other such change
   * may be pending before it.
   */
  void changeReadingStore(StateChangeRequest change) throws InterruptedException {
    change(StateChangeRequest.readingStore(change));
  }

  /**
   * A new cluster.yml submitted by a client.
   *
   * @param revision the revision that the client based it on
   * @param removed the node that this update removes from the cluster
   */
  record SpecUpdate(long revision, String yaml, String reason, Optional<NodeName> removed) {
    SpecUpdate(long revision, String yaml, String reason) {
      this(revision, yaml, reason, Optional.empty());
    }

    private ApplySpecChange toChange(ApiContext context, ApiRequest apiRequest) {
      return new ApplySpecChange(
          context,
          revision,
          context.parseSpec(yaml),
          yaml,
          reason,
          removed,
          context.attribution(apiRequest));
    }
  }
}
