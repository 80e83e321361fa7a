package org.personalcontainers.manager.cluster.spec;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.RevisionList;
import org.personalcontainers.core.compose.yaml.UnknownSettingCheck;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.plan.AdoptedBrickCheck;
import org.personalcontainers.core.plan.StorageDriverChangeCheck;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.SecretName;
import org.personalcontainers.core.spec.tree.FileProblem;
import org.personalcontainers.core.status.DockerVolumes;
import org.personalcontainers.manager.cluster.join.AdmissionRevocation;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.Attribution;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.history.BlockStoreEditor;
import org.personalcontainers.manager.store.history.LineDiff;
import org.personalcontainers.manager.store.history.SpecHistory;
import org.personalcontainers.manager.store.secret.SecretRepository;
import org.personalcontainers.manager.workload.check.InternalIngressCheck;
import org.personalcontainers.manager.workload.stack.StackRepository;

/**
 * Replaces the spec, provided that it is still at the expected revision.
 *
 * @param revision the revision that the change is based on
 * @param volumes the Docker volumes of the nodes that responded, for the stacks that it deploys
 * @param removed the node that this change removes; its admission is revoked
 */
record ApplySpecChange(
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
   * @throws ApiException if the change would implicitly turn replicated volumes into local ones, or
   *     uses unknown stack settings
   */
  Proposal.Accepted validatedNextState(ClusterState state) {
    StorageDriverChangeCheck.check(state.ledger(), state.spec(), yaml)
        .or(() -> AdoptedBrickCheck.check(state.ledger(), spec))
        .ifPresent(
            problem -> {
              throw ApiException.unprocessable(
                  problem.problem() + "; nothing was changed", problem.remedy());
            });
    checkSettings(state);
    checkAlertSecrets(state);
    if (!spec.ingress().internal().equals(state.spec().ingress().internal())) {
      new InternalIngressCheck(spec.ingress())
          .checkPorts(StackRepository.of(context), state.stacks());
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
