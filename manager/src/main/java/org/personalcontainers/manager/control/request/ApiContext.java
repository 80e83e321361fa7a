package org.personalcontainers.manager.control.request;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.cluster.RecoveryResult;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.image.RegistryRequest;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.DirectorySpace;
import org.personalcontainers.core.status.DockerVolumes;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.agents.AgentConnector;
import org.personalcontainers.manager.control.preview.PlanView;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.CommitResult;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.control.state.CachedObservations;
import org.personalcontainers.manager.control.state.ClusterAccess;
import org.personalcontainers.manager.control.state.ClusterSnapshot;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.events.EventLog;
import org.personalcontainers.manager.store.history.SpecHistory;
import org.personalcontainers.transport.agent.AgentEndpoints;

/**
 * Shared by all API operations: reads the cluster state and the observations, and commits changes.
 */
public record ApiContext(
    ClusterAccess cluster, InstantSource clock, EventLog eventLog, AgentConnector agents) {

  public ClusterState state() {
    RaftRole before = cluster.raftRole();
    return cluster.state().orElseThrow(() -> stateUnavailable(before));
  }

  /**
   * A leader has read the whole log, so missing state means that bootstrap was interrupted before
   * its first commit.
   */
  private ApiException stateUnavailable(RaftRole before) {
    if (cluster.hasDamagedLog() && cluster.isMember() && !(before instanceof RaftRole.Leader)) {
      return ApiException.noLeader(
          "the manager's Raft log is lost or damaged (RAFT_LOG_DAMAGED), and it has not received the cluster state from another manager yet",
          "try again; if no manager has an intact log, run: pcctl cluster recover");
    }
    if (cluster.hasDamagedLog()) {
      return ApiException.conflict(
          "the manager has no cluster state, because its Raft log is lost or damaged (RAFT_LOG_DAMAGED); running services are not affected",
          "to rebuild the state from the last export, run on a manager node: pcctl cluster recover");
    }
    return cluster.isMember() && !(before instanceof RaftRole.Leader)
        ? ApiException.noLeader(
            "the manager on this node has just started and has not received the cluster state yet",
            "try again; running services are not affected")
        : ApiException.noCluster(
            "the manager on this node is not part of a cluster",
            "to create a cluster, or to see which cluster this node belongs to, run: pcctl cluster"
                + " bootstrap");
  }

  public Attribution attribution(RequestContext apiRequest) {
    return new Attribution(apiRequest.actor(), clock.instant());
  }

  /** Records a change that the request made. */
  public void recordEvent(
      RequestContext apiRequest, EventType type, EventSubject subject, String message) {
    eventLog.record(type, subject, apiRequest.caller().actor(), message);
  }

  public SpecHistory history() {
    return new SpecHistory(cluster.documents());
  }

  public ReconcilePass lastPass() {
    state();
    return cluster.lastPass().orElseThrow(this::passUnavailable);
  }

  /** Combines the given state with the latest observations. Only the leader has observations. */
  public PlanningInput planningInput(ClusterState state) {
    return cluster
        .lastPass()
        .map(pass -> state.planningInput(pass.input()))
        .orElseGet(() -> state.planningInput(Collections.emptySortedMap()));
  }

  /**
   * Returns this manager's last pass. Without one, returns the recent observations of a working
   * leader, or else observes the nodes, which takes a few seconds.
   */
  public ClusterSnapshot snapshot() {
    ClusterState state = state();
    if (state.supersededBy().isPresent()) {
      throw staleState(state);
    }
    boolean stalled = cluster.stallReason().isPresent();
    Optional<ReconcilePass> pass = cluster.lastPass().filter(_ -> !stalled);
    if (pass.isPresent()) {
      return ClusterSnapshot.of(pass.get());
    }
    RaftRole role = cluster.raftRole();
    Optional<CachedObservations> cached = cluster.peers().cachedObservations();
    boolean observe =
        switch (role) {
          case RaftRole.NoLeader _ -> cluster.missingKey().isEmpty();
          case RaftRole.Follower _ -> cached.filter(CachedObservations::isRecent).isEmpty();
          case RaftRole.Leader _ -> stalled || cached.filter(last -> !last.isRecent()).isPresent();
        };
    return (observe
            ? cluster.observeReadOnly()
            : Optional.<SortedMap<NodeName, Observation>>empty())
        .map(observed -> ClusterSnapshot.of(state, observed, Optional.empty()))
        .or(() -> cached.map(last -> ClusterSnapshot.of(state, last)))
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
  private ApiException staleState(ClusterState state) {
    boolean damaged = cluster.hasDamagedLog();
    return ApiException.conflict(
        "reconciliation is stopped: this manager's data is at revision %d, but the nodes have seen revision %d%s"
            .formatted(
                state.ledger().revision(),
                state.supersededBy().orElseThrow().revision(),
                damaged
                    ? "; its Raft log was damaged (RAFT_LOG_DAMAGED), so its disk may be failing"
                    : ""),
        (damaged
                ? "to rebuild the state from the export in /var/lib/personal-containers/manager/raft/damaged,"
                : "start this manager from its most recent disk or backup; if that is lost,")
            + " run: pcctl cluster recover --dry-run");
  }

  public RecoveryResult recover(RequestContext apiRequest) {
    ClusterState state = state();
    Fence highestFence =
        state
            .supersededBy()
            .orElseThrow(() ->
                ApiException.conflict(
                    "nothing to recover: this manager's data is up to date",
                    "to check the cluster, run: pcctl cluster status"));
    if (!apiRequest.isDryRun()) {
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

  public Optional<NodeName> leader(NodeName self) {
    return switch (cluster.raftRole()) {
      case RaftRole.Leader leader -> Optional.of(self);
      case RaftRole.Follower(var leader, var term) -> Optional.of(leader.node());
      case RaftRole.NoLeader none -> Optional.empty();
    };
  }

  /**
   * Calls the agent of the swarm manager that also deploys the stacks and reports their state.
   *
   * @param action completes the error message "cannot ..."
   */
  public <R> R askSwarmManager(PlanningInput input, ApiCall<?, R> call, String action) {
    NodeSpec node =
        input
            .swarm()
            .map(swarm -> input.spec().nodes().get(swarm.via()))
            .orElseThrow(
                () -> ApiException.unavailable("no swarm manager is reachable", "try again"));
    try {
      return agents.send(node, call);
    } catch (IOException e) {
      throw ApiException.unavailable(
          "cannot " + action + " on " + node.name() + ": " + e.getMessage(), "try again");
    }
  }

  public RegistryResponse queryRegistry(PlanningInput input, RegistryRequest request) {
    return askSwarmManager(
        input, AgentEndpoints.QUERY_REGISTRY.call(request), "query the registry");
  }

  /** Omits the nodes that do not respond. Named volumes are not part of the observations. */
  public SortedMap<NodeName, DockerVolumes> dockerVolumes(PlanningInput input, boolean withSizes) {
    var call = AgentEndpoints.LIST_DOCKER_VOLUMES.with(AgentEndpoints.SIZES, withSizes);
    return agents.sendToAll(input, call, AgentConnector.TIMEOUT);
  }

  /**
   * Returns empty if the agent does not respond. An operation checks again before it copies data.
   */
  public Optional<DirectorySpace> measure(NodeSpec node, HostPath directory) {
    var call = AgentEndpoints.GET_DIRECTORY_SPACE.with(AgentEndpoints.DIRECTORY, directory);
    return agents.trySend(node, call, Duration.ofSeconds(4));
  }

  /** Previews the plan for the given state, using the latest observations. */
  public PlanResponse plan(ClusterState state) {
    return PlanView.preview(state.planningInput(lastPass().input()));
  }

  /** Writes a document that is not part of the cluster state. */
  public void write(DocumentWrite write) {
    switch (cluster.write(List.of(write))) {
      case StoreResult.Committed _ -> {}
      case StoreResult.Unknown(String reason) -> throw new UnknownOutcomeException(reason);
      case StoreResult.NotLeader result ->
          throw ApiException.noLeader(result.describe(), "try again");
      case StoreResult result -> throw ApiException.conflict(result.describe(), "try again");
    }
  }

  /** Commits a change to the cluster state that does not modify the spec. */
  public void change(StateChangeRequest change) throws InterruptedException {
    RejectionCapturingChange validated = new RejectionCapturingChange(change);
    switch (cluster.change(validated)) {
      case CommitResult.Committed done -> {}
      case CommitResult.Rejected rejected -> throw validated.toException(rejected);
      case CommitResult.Unknown(String reason) -> throw new UnknownOutcomeException(reason);
    }
  }

  /**
   * Commits a change that is validated against stored stacks and secrets, so no other such change
   * may be pending before it.
   */
  public void changeReadingStore(StateChangeRequest change) throws InterruptedException {
    change(StateChangeRequest.readingStore(change));
  }

  /** Wraps a change and captures the API error with which it was rejected at commit time. */
  private static final class RejectionCapturingChange implements StateChangeRequest {
    private final StateChangeRequest change;
    private volatile Optional<ApiException> error = Optional.empty();

    RejectionCapturingChange(StateChangeRequest change) {
      this.change = change;
    }

    /** Runs on the reconciler thread and therefore must not throw. */
    @Override
    public Proposal apply(ClusterState state) {
      try {
        Proposal proposal = change.apply(state);
        if (proposal instanceof Proposal.Rejected(String reason)) {
          error =
              Optional.of(ApiException.conflict(reason, "check the current state and try again"));
        }
        return proposal;
      } catch (ApiException e) {
        error = Optional.of(e);
        return new Proposal.Rejected(String.valueOf(e.getMessage()));
      }
    }

    @Override
    public boolean readsStore() {
      return change.readsStore();
    }

    /** Returns the captured error. If there is none, the change itself was not at fault. */
    ApiException toException(CommitResult.Rejected rejected) {
      return error.orElseGet(() -> ApiException.notCommitted(rejected));
    }
  }
}
