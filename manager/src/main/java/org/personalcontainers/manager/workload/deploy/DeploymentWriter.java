package org.personalcontainers.manager.workload.deploy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.control.ApplySpecResult.Outcome;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.PendingImport;
import org.personalcontainers.core.compose.rendered.SecretReferences;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.operation.WorkloadTask;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.history.BlockStoreEditor;
import org.personalcontainers.manager.workload.check.DeploymentChecks;
import org.personalcontainers.manager.workload.ownership.StackAuthorizer;
import org.personalcontainers.manager.workload.stack.AuthorizedRevision;
import org.personalcontainers.manager.workload.stack.IngressNetworkAssignments;
import org.personalcontainers.manager.workload.stack.SourceRecord;
import org.personalcontainers.manager.workload.stack.StackData;
import org.personalcontainers.manager.workload.stack.StackFileWriter;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackRevisionRetention;
import org.personalcontainers.manager.workload.stack.StackStateLookup;

/**
 * Stores a planned deployment. The revision becomes the desired state at once, or after an
 * operation has pulled its images and made a backup.
 */
public record DeploymentWriter(ApiContext context, StackName name, StackStateLookup lookup) {
  public DeploymentWriter(ApiContext context, StackName name) {
    this(context, name, new StackStateLookup(context, name));
  }

  /** Stores the revision's large files, and then the revision. */
  DeployStackResult store(
      DeploymentPlan plan, Map<DocumentName, String> files, RequestContext apiRequest)
      throws InterruptedException {
    lookup.checkObserved();
    return new StackFileWriter(context).commitWith(files, () -> store(plan, apiRequest));
  }

  private DeployStackResult store(DeploymentPlan plan, RequestContext apiRequest)
      throws InterruptedException {
    BackupBeforeUpdate backup = new BackupBeforeUpdate(context, name);
    boolean wantsBackup =
        ComposeImport.requested(apiRequest).isEmpty()
            && !apiRequest.isSet(ApiParameters.NO_BACKUP)
            && backup.isNeeded(plan.revision());
    // The database of a deployment that has not passed its health check may give no dump.
    boolean backsUp =
        wantsBackup && lookup.running().stream().allMatch(DesiredStack.Running::hasPassed);
    boolean pulls = !plan.pulls().isEmpty();
    Optional<OperationTask> first =
        pulls
            ? Optional.of(
                new WorkloadTask.PullImages(name, plan.pulls(), backsUp, Optional.empty()))
            : Optional.of(backup.task(plan.revision())).filter(_ -> backsUp);
    plan.volumes().saveData(plan.revision());
    Optional<OperationId> operation = commit(plan.revision(), plan.desired(), first, apiRequest);
    List<String> warnings = new ArrayList<>(plan.warnings());
    if (wantsBackup && !backsUp) {
      warnings.add(
          backup.reportSkipped("its last deployment had not passed its health check", apiRequest));
    }
    return new DeployStackResult(
            name, Outcome.CHANGED, plan.desired().content(), plan.services(), warnings)
        .withOperations(operation.filter(_ -> pulls), operation.filter(_ -> !pulls));
  }

  /**
   * Deploys the revision, or stores it as pending.
   *
   * @param first the work that must come before the deployment
   * @return the operation that does that work
   */
  private Optional<OperationId> commit(
      StackRevision revision,
      DesiredStack.Running desired,
      Optional<OperationTask> first,
      RequestContext apiRequest)
      throws InterruptedException {
    AtomicReference<Optional<OperationId>> started = new AtomicReference<>(Optional.empty());
    context.changeReadingStore(state -> {
      Proposal deployment = proposal(state, revision, desired, apiRequest);
      if (first.isEmpty() || deployment instanceof Proposal.Rejected) {
        return deployment;
      }
      started.set(Optional.of(state.ledger().operations().nextId()));
      return new Proposal.Accepted(
          state.withStarted(
              first.get(), context.attribution(apiRequest).by(), context.clock().instant()),
          pendingWrites(authorize(revision, apiRequest)));
    });
    return Objects.requireNonNull(started.get());
  }

  private List<DocumentWrite> pendingWrites(AuthorizedRevision pending) {
    StackRepository repository = StackRepository.of(context);
    return Stream.concat(
            Stream.of(repository.writePending(pending)),
            new IngressNetworkAssignments(repository)
                .writes(name, pending.revision().stack()).stream())
        .toList();
  }

  /**
   * Returns the change that deploys the revision that has waited for its images or a backup.
   *
   * @param state without that operation
   */
  public Proposal deployPending(ClusterState state, String actor) {
    // A secret can have got another owner during the backup, so the owner gets no admin's rights.
    Caller owner = StackAuthorizer.ownerOf(name, StackRepository.of(context));
    RequestContext request =
        RequestContext.of(
            owner.name().equals(actor) ? owner : new Caller(actor, UserRole.ADMIN, "local"));
    StackRevision revision =
        StackRepository.of(context).pending(name).orElseThrow(lookup::notFound);
    authorize(revision, request);
    return proposal(
        state,
        revision,
        lookup.desired(resolve(revision)).withSettings(revision.specSettings().content()),
        request);
  }

  /** Authorizes and checks again on the reconciler thread, where no other change can interleave. */
  private Proposal proposal(
      ClusterState state,
      StackRevision revision,
      DesiredStack.Running desired,
      RequestContext apiRequest) {
    StackRepository stackRepository = StackRepository.of(context);
    new StackData(state, stackRepository).checkNoOperation(name, revision.stack());
    if (SourceRecord.isRequester(apiRequest)
        && (state.stacks().get(name) instanceof DesiredStack.Stopped
            || SourceRecord.of(stackRepository.documents(), name).isEmpty())) {
      return new Proposal.Rejected("stack \"" + name + "\" was stopped or detached");
    }
    AuthorizedRevision authorized = authorize(revision, apiRequest);
    boolean same = resolve(revision).stack().content().equals(desired.content());
    StackRevisionRetention retention = StackRevisionRetention.of(context, state, name);
    if (stackRepository.nextNumber(name) != revision.number() || !same) {
      return new Proposal.Rejected(
          "stack \"" + name + "\" or one of its secrets was changed concurrently");
    }
    Optional<PendingImport> pending = ComposeImport.requested(apiRequest);
    pending.ifPresent(attempt -> ComposeImport.requireAvailable(state, name, attempt));
    DesiredStack next =
        pending.isPresent()
            ? new DesiredStack.Stopped(
                desired.content(), desired.settings(), Optional.empty(), pending)
            : retention.withFallbacks(desired, revision);
    var change =
        new Proposal.Accepted(
            state.withStacks(lookup.with(state.stacks(), next)), retention.writes(authorized));
    return pending.isPresent() && desired.blockVolumes().isPresent()
        ? addBlockStore(change, apiRequest)
        : withBlockStore(change, apiRequest);
  }

  /** The first deployment that needs the block store adds it to cluster.yml. */
  Proposal withBlockStore(Proposal.Accepted change, RequestContext apiRequest) {
    return BlockStoreEditor.isMissing(change.state()) ? addBlockStore(change, apiRequest) : change;
  }

  private Proposal addBlockStore(Proposal.Accepted change, RequestContext apiRequest) {
    return BlockStoreEditor.add(
            change, context.history(), context.clock().instant(), apiRequest.actor())
        .orElseThrow(() ->
            ApiException.conflict(
                "stack \"" + name + "\" has a block volume, but cluster.yml does not allow them",
                "set block_volumes: true under storage: pcctl cluster edit"));
  }

  private AuthorizedRevision authorize(StackRevision revision, RequestContext apiRequest) {
    return StackAuthorizer.of(context, apiRequest).checkRevision(name, revision);
  }

  private SecretReferences.Resolved resolve(StackRevision revision) {
    return DeploymentChecks.requireRunnable(context, StackRepository.of(context), name, revision);
  }
}
