package org.personalcontainers.manager.cluster.spec;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.control.ApplySpecResult;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.api.control.RevisionList;
import org.personalcontainers.core.compose.yaml.UnknownSettingCheck;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.json.ProbeResponse;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.plan.AdoptedBrickCheck;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.StorageDriverChangeCheck;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.FloatingAddress;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.spec.tree.FileProblem;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.status.BrickRootContent;
import org.personalcontainers.core.status.DirectorySpace;
import org.personalcontainers.core.status.DockerVolumes;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.gluster.plan.BrickLayout;
import org.personalcontainers.manager.cluster.join.AdmissionRevocation;
import org.personalcontainers.manager.control.agents.AgentConnector;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.CommitResult;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.Attribution;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.control.request.UnknownOutcomeException;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.history.BlockStoreEditor;
import org.personalcontainers.manager.store.history.LineDiff;
import org.personalcontainers.manager.store.history.SpecHistory;
import org.personalcontainers.manager.store.secret.SecretRepository;
import org.personalcontainers.manager.workload.check.InternalIngressCheck;
import org.personalcontainers.manager.workload.placement.ShareUsage;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.transport.agent.AgentEndpoints;

/** Validates and applies changes to cluster.yml. */
public record SpecUpdater(ApiContext context) {
  public static ClusterSpec parseSpec(String yaml) {
    return switch (ClusterYaml.parse("cluster.yml", yaml)) {
      case ClusterSpecResult.Valid(ClusterSpec spec, var origins) -> spec;
      case ClusterSpecResult.Invalid(List<FileProblem> problems) ->
          throw ApiException.invalidSpec(problems);
    };
  }

  /** Returns the cluster state that applying the given cluster.yml would produce. */
  public ClusterState stateWithSpec(String yaml, RequestContext apiRequest) {
    ClusterState state = context.state();
    return new SpecUpdate(state.ledger().revision(), yaml, "")
        .toChange(context, apiRequest)
        .validatedNextState(state)
        .state();
  }

  /** Applies a spec update. Writes nothing for a dry run or if the text is unchanged. */
  public ApplySpecResult applySpec(
      SpecUpdate update, RequestContext apiRequest, EventType type, EventSubject subject)
      throws InterruptedException {
    ClusterState state = context.state();
    ApplySpecChange change = update.toChange(context, apiRequest);
    if (update.revision() != state.ledger().revision()) {
      throw change.outdated(state);
    }
    String before = context.history().yaml(state);
    if (change.yaml().equals(before)
        && update.removed().isEmpty()
        && update.operation().isEmpty()) {
      return new ApplySpecResult(
          ApplySpecResult.Outcome.UNCHANGED, update.revision(), "", context.plan(state));
    }
    ClusterState next = change.validatedNextState(state).state();
    new BrickChangeCheck(context).check(state, next);
    if (!next.spec().ingress().vip().equals(state.spec().ingress().vip())) {
      checkVip(next.spec(), context.planningInput(state));
    }
    SpecRedeployments stacks = SpecRedeployments.of(context, change.stackDeployer(), state, next);
    stacks.validate();
    PlanResponse plan = stacks.withNotes(context.plan(next));
    String diff = LineDiff.of(before, change.yaml());
    if (apiRequest.isDryRun()) {
      return new ApplySpecResult(ApplySpecResult.Outcome.DRY_RUN, update.revision(), diff, plan);
    }
    commit(change);
    context.recordEvent(
        apiRequest,
        type,
        subject,
        "changed cluster.yml to revision " + next.ledger().revision() + ": " + update.reason());
    stacks.afterCommit(apiRequest);
    return new ApplySpecResult(
        ApplySpecResult.Outcome.CHANGED, next.ledger().revision(), diff, plan);
  }

  /** One node checks it now. The others do when they configure it. */
  private void checkVip(ClusterSpec spec, PlanningInput input) {
    for (NodeSpec node : spec.nodes().values()) {
      Optional<ProbeResponse.Address> result =
          FloatingAddress.of(spec, node.name(), false)
              .filter(
                  it -> input.status(node.name()).isPresent() && !input.mayHoldVip(it.address()))
              .flatMap(it ->
                  context
                      .agents()
                      .trySend(node, AgentEndpoints.CHECK_VIP.call(it), AgentConnector.TIMEOUT));
      if (result.isPresent()) {
        var problem = result.get().problem();
        if (problem.isPresent()) {
          throw ApiException.unprocessable(
              "ingress.vip: " + problem.get() + "; nothing was changed", FloatingAddress.REMEDY);
        }
        return;
      }
    }
  }

  private void commit(ApplySpecChange change) throws InterruptedException {
    switch (context.cluster().change(change)) {
      case CommitResult.Committed done -> {}
      case CommitResult.Rejected rejected -> throw rejection(change, rejected);
      case CommitResult.Unknown(String reason) -> throw new UnknownOutcomeException(reason);
    }
  }

  private ApiException rejection(ApplySpecChange change, CommitResult.Rejected rejected) {
    ClusterState current = context.state();
    return current.ledger().revision() == change.revision()
        ? ApiException.notCommitted(rejected)
        : change.outdated(current);
  }

  /**
   * A new cluster.yml submitted by a client.
   *
   * @param revision the revision that the client based it on
   * @param removed the node that this update removes from the cluster
   * @param operation started in the same commit
   */
  public record SpecUpdate(
      long revision,
      String yaml,
      String reason,
      Optional<NodeName> removed,
      Optional<OperationTask> operation) {
    public SpecUpdate(long revision, String yaml, String reason, Optional<NodeName> removed) {
      this(revision, yaml, reason, removed, Optional.empty());
    }

    public SpecUpdate(long revision, String yaml, String reason) {
      this(revision, yaml, reason, Optional.empty());
    }

    /** Adds the block store to the file if it exists, or if a stack of the file needs it. */
    private ApplySpecChange toChange(ApiContext context, RequestContext apiRequest) {
      ClusterState state = context.state();
      String text = BlockStoreEditor.keep(yaml, state.spec());
      ClusterSpec spec = parseSpec(text);
      if (spec.stacks().equals(state.spec().stacks())
          && spec.ingress().equals(state.spec().ingress())) {
        return toChange(context, apiRequest, text, Collections.emptySortedMap());
      }
      var volumes = context.dockerVolumes(context.planningInput(state), false);
      ApplySpecChange change = toChange(context, apiRequest, text, volumes);
      return BlockStoreEditor.isMissing(change.nextState(state).state())
          ? toChange(context, apiRequest, BlockStoreEditor.enable(text), volumes)
          : change;
    }

    private ApplySpecChange toChange(
        ApiContext context,
        RequestContext apiRequest,
        String text,
        SortedMap<NodeName, DockerVolumes> volumes) {
      return new ApplySpecChange(
          context,
          revision,
          parseSpec(text),
          text,
          volumes,
          reason,
          removed,
          operation,
          context.attribution(apiRequest));
    }
  }

  /** Refuses a change that asks for new bricks which cannot be filled. */
  private record BrickChangeCheck(ApiContext context) {
    void check(ClusterState before, ClusterState after) {
      for (VolumeSpec volume : after.spec().storage().volumes().values()) {
        if (after.ledger().volumes().get(volume.name()) instanceof VolumeRecord.Created created) {
          PlanningInput input = context.planningInput(after);
          BrickLayout layout = BrickLayout.of(input, volume, created);
          VolumeSpec old = before.spec().storage().volumes().get(volume.name());
          if (old == null
              || !layout.equals(BrickLayout.of(context.planningInput(before), old, created))) {
            check(input, layout, created);
          }
        }
      }
    }

    private void check(PlanningInput input, BrickLayout layout, VolumeRecord.Created created) {
      VolumeName volume = layout.spec().name();
      boolean hasArbiter = input.volume(volume).filter(actual -> actual.arbiters() > 0).isPresent();
      List<BrickLocation> replicas =
          created.bricks().subList(0, created.bricks().size() - (hasArbiter ? 1 : 0));
      List<NodeName> targets =
          layout.replicaNodes().stream()
              .filter(node ->
                  replicas.stream()
                      .noneMatch(brick -> brick.node().equals(node) && layout.wants(brick, false)))
              .toList();
      if (targets.isEmpty()) {
        return;
      }
      BrickLocation source =
          replicas.stream()
              .filter(brick ->
                  created.brickChanges().isTrusted(brick) && mayBeIntact(input, volume, brick))
              .findFirst()
              .orElseThrow(() ->
                  ApiException.conflict(
                      "cannot create a new brick of volume \"%s\": no reachable node has a complete copy; nothing was changed"
                          .formatted(volume),
                      "start the nodes that have its bricks and mount their disks; for details, run: pcctl volume status"));
      measure(input, source.node(), source.path())
          .ifPresent(data -> targets.forEach(node -> checkSpace(input, layout.spec(), node, data)));
    }

    private static boolean mayBeIntact(
        PlanningInput input, VolumeName volume, BrickLocation brick) {
      return input
          .status(brick.node())
          .filter(status ->
              status
                  .bricks()
                  .ifKnown()
                  .map(roots -> isClaimed(roots.get(volume), brick))
                  .orElse(true))
          .isPresent();
    }

    private static boolean isClaimed(@Nullable BrickRootContent root, BrickLocation brick) {
      return root != null && root.bricks().get(brick.number()) instanceof BrickContent.Claimed;
    }

    private void checkSpace(
        PlanningInput input, VolumeSpec volume, NodeName node, DirectorySpace data) {
      Optional<HostPath> missingDisk =
          input
              .status(node)
              .flatMap(status ->
                  status.host().flatMap(host -> host.missingDisk(volume.brickRoot())).ifKnown())
              .flatMap(disk -> disk);
      if (missingDisk.isPresent()) {
        throw ApiException.conflict(
            "cannot create a brick of volume \"%s\" on %s: the disk for %s is not mounted; nothing was changed"
                .formatted(volume.name(), node, missingDisk.get()),
            "run on " + node + ": sudo mount " + missingDisk.get());
      }
      // A path that does not exist, so that the agent only looks up the free space.
      Optional<String> shortage =
          measure(input, node, volume.brickRoot().resolve("new")).flatMap(data::shortage);
      if (shortage.isPresent()) {
        throw ApiException.conflict(
            "not enough space for a brick of volume \"%s\" in %s on %s: %s; nothing was changed"
                .formatted(volume.name(), volume.bricks(), node, shortage.get()),
            "free some space on " + node + ", or mount a larger disk at " + volume.bricks());
      }
    }

    private Optional<DirectorySpace> measure(PlanningInput input, NodeName node, HostPath path) {
      return input
          .spec()
          .node(node)
          .filter(_ -> input.status(node).isPresent())
          .flatMap(spec -> context.measure(spec, path));
    }
  }

  /**
   * Replaces the spec, provided that it is still at the expected revision.
   *
   * @param revision the revision that the change is based on
   * @param volumes the Docker volumes of the nodes that responded, for the stacks that it deploys
   * @param removed the node that this change removes; its admission is revoked
   */
  private record ApplySpecChange(
      ApiContext context,
      long revision,
      ClusterSpec spec,
      String yaml,
      SortedMap<NodeName, DockerVolumes> volumes,
      String reason,
      Optional<NodeName> removed,
      Optional<OperationTask> operation,
      Attribution attribution)
      implements StateChangeRequest {
    @Override
    public Proposal apply(ClusterState state) {
      if (state.ledger().revision() != revision) {
        return new Proposal.Rejected(
            "cluster.yml was changed by another request and is now at revision "
                + state.ledger().revision());
      }
      Optional<Operation> other =
          operation.flatMap(task -> state.ledger().operations().conflictWith(task.scope()));
      if (other.isPresent()) {
        return new Proposal.Rejected("operation " + other.get().id() + " is still running");
      }
      Proposal.Accepted next = nextState(state);
      if (BlockStoreEditor.isMissing(next.state())) {
        return new Proposal.Rejected("a stack with a block volume was deployed concurrently");
      }
      List<DocumentWrite> writes = new ArrayList<>(next.writes());
      writes.addAll(history().writes(state, entry(next.state()), yaml));
      removed.ifPresent(
          node -> writes.addAll(AdmissionRevocation.writes(context.cluster().documents(), node)));
      return new Proposal.Accepted(next.state(), writes);
    }

    /** The change reads the store if it may deploy stacks or revoke an admission. */
    @Override
    public boolean readsStore() {
      return !spec.stacks().isEmpty()
          || spec.ingress().domain().isPresent()
          || !spec.ingress().equals(context.state().spec().ingress())
          || removed.isPresent();
    }

    /**
     * Returns the new cluster state, including the stacks that the change deploys.
     *
     * @throws ApiException if the change would implicitly turn replicated volumes into local ones,
     *     or uses unknown stack settings
     */
    Proposal.Accepted validatedNextState(ClusterState state) {
      StorageDriverChangeCheck.check(state.ledger(), state.spec(), yaml)
          .or(() -> AdoptedBrickCheck.check(state.ledger(), spec))
          .ifPresent(problem -> {
            throw ApiException.unprocessable(
                problem.problem() + "; nothing was changed", problem.remedy());
          });
      checkSettings(state);
      checkAlertSecrets(state);
      new ShareUsage(spec).checkRemovals(context);
      if (!spec.ingress().internal().equals(state.spec().ingress().internal())) {
        InternalIngressCheck.checkPorts(
            spec.ingress(), StackRepository.of(context), state.stacks());
      }
      Proposal.Accepted next = nextState(state);
      if (BlockStoreEditor.isMissing(next.state())) {
        throw ApiException.unprocessable(
            "the cluster has block volumes, but the file removes volume \"blocks\", which stores them; nothing was changed",
            "set block_volumes: true and driver: gluster under storage; to make only new volumes local, set block_volumes: false and add blocks: {} under storage.volumes");
      }
      return next;
    }

    /**
     * Rejects unknown stack settings, which would have no effect. A text that is already in the
     * history is accepted, so that rollback works.
     */
    private void checkSettings(ClusterState state) {
      List<FileProblem> unknown =
          UnknownSettingCheck.find(yaml, stackDeployer().changed(state.spec(), spec));
      if (!unknown.isEmpty() && history().findByText(yaml).isEmpty()) {
        throw ApiException.invalidSpec(
            "cluster.yml contains unknown stack settings; nothing was changed", unknown);
      }
    }

    /** Checks only new references, because a bootstrap can precede the secrets. */
    private void checkAlertSecrets(ClusterState state) {
      SecretRepository secrets = new SecretRepository(context.cluster().documents());
      for (SecretName name : spec.alertSecrets()) {
        if (secrets.find(name).isEmpty() && !state.spec().alertSecrets().contains(name)) {
          throw ApiException.unprocessable(
              "alerts: secret \"" + name + "\" does not exist; nothing was changed",
              "to create it, run: pcctl secret set " + name);
        }
      }
    }

    Proposal.Accepted nextState(ClusterState state) {
      ClusterState revised = state.withSpec(spec);
      ClusterState updated =
          operation
              .map(task -> revised.withStarted(task, attribution.by(), attribution.at()))
              .orElse(revised);
      return stackDeployer()
          .deployChanged(
              Optional.of(state.spec()), removed.map(updated::withoutNode).orElse(updated));
    }

    private SpecStackDeployer stackDeployer() {
      return SpecStackDeployer.of(context, volumes, attribution);
    }

    private SpecHistory history() {
      return context.history();
    }

    private RevisionList.Entry entry(ClusterState next) {
      return new RevisionList.Entry(
          next.ledger().revision(), attribution.at(), attribution.by(), reason);
    }

    /** Returns a conflict error with the changes made since the base revision. */
    ApiException outdated(ClusterState state) {
      long currentRevision = state.ledger().revision();
      String author =
          history().find(currentRevision).map(past -> past.entry().by()).orElse("an unknown user");
      String baseYaml =
          history()
              .find(revision)
              .map(RevisionList.Revision::yaml)
              .orElseGet(() -> history().yaml(state));
      return ApiException.outdated(
          "the change is based on revision %d, but the current revision is %d (by %s); nothing was changed"
              .formatted(revision, currentRevision, author),
          new ApiError.Conflict(
              currentRevision, author, LineDiff.of(baseYaml, history().yaml(state))));
    }
  }
}
