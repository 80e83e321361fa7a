package org.personalcontainers.manager.storage.backup;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.api.storage.BackupList;
import org.personalcontainers.core.api.storage.BackupMessages;
import org.personalcontainers.core.api.storage.BackupStatus;
import org.personalcontainers.core.api.storage.RepositoryListing;
import org.personalcontainers.core.backup.BackupManifest;
import org.personalcontainers.core.backup.RepositoryAccess;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.operation.BackupId;
import org.personalcontainers.core.operation.BackupJob;
import org.personalcontainers.core.operation.BackupPart;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.WorkloadTask;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.spec.BackupSpec;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.operation.OperationView;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.workload.deploy.StackImport;
import org.personalcontainers.manager.workload.image.ImageVolumeCheck;
import org.personalcontainers.manager.workload.stack.BackupCoverage;
import org.personalcontainers.manager.workload.stack.LocalBindPlan;
import org.personalcontainers.manager.workload.stack.StackData;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackStateLookup;

/** Reports on backups, and starts the operations that make and restore them. */
public record BackupService(ApiContext context) {

  public BackupStatus status(boolean withCoverage) {
    ClusterState state = context.state();
    BackupRecords.Results results = BackupRecords.of(context).results();
    Optional<BackupCoverage> coverage =
        withCoverage
            ? Optional.of(new BackupCoverage(new StackData(state, StackRepository.of(context))))
            : Optional.empty();
    List<BackupStatus.Target> targets = new ArrayList<>();
    List<BackupStatus.NotCovered> missing = new ArrayList<>();
    for (Optional<StackName> stack : BackupRecords.targets(state.stacks())) {
      Optional<BackupCoverage.Covered> covered =
          coverage.flatMap(all ->
              stack.isEmpty()
                  ? Optional.of(all.ofCluster())
                  : new StackStateLookup(context, stack.get())
                      .effectiveRevision()
                      .map(revision ->
                          all.of(
                              stack.get(),
                              revision,
                              state.stacks().get(stack.get()) instanceof DesiredStack.Running)));
      covered.ifPresent(it -> missing.addAll(it.notCovered()));
      targets.add(
          new BackupStatus.Target(
              stack,
              covered.stream().flatMap(it -> it.parts().stream()).map(BackupPart::name).toList(),
              results.backup(stack),
              results.of(new BackupAction.TestRestore(stack))));
    }
    Optional<BackupSpec> spec = state.spec().backup();
    return new BackupStatus(
        spec,
        spec.filter(it -> !it.paused()).flatMap(it -> it.backups().next(context.clock().instant())),
        targets,
        missing);
  }

  public BackupList list(boolean allClusters) {
    RepositoryAccess access = RepositoryClient.access(context);
    RepositoryListing listing = RepositoryClient.of(context, access).list();
    return new BackupList(
        listing.backups().stream()
            .filter(it -> allClusters || it.cluster().equals(access.host()))
            .toList(),
        listing.unverified());
  }

  /** Starts an operation for each selected stack. */
  public OperationList start(
      RequestContext request,
      BackupMessages.Selection selection,
      Function<Optional<StackName>, BackupAction> action)
      throws InterruptedException {
    RepositoryClient.access(context);
    if (context.state().spec().isPaused()) {
      throw ApiException.conflict(
          "this restored cluster is paused",
          "when the original cluster is gone, run: pcctl cluster resume");
    }
    List<Optional<StackName>> all = BackupRecords.targets(context.state().stacks());
    for (StackName stack : selection.stacks()) {
      if (!all.contains(Optional.of(stack))) {
        throw ApiException.notFound(
            "stack \"" + stack + "\" not found", "to list stacks, run: pcctl stack ls");
      }
    }
    return new OperationList(
        start(
            request,
            all.stream()
                .filter(it ->
                    selection.stacks().isEmpty()
                        || it.filter(selection.stacks()::contains).isPresent())
                .map(action)
                .toList()));
  }

  List<OperationList.Item> start(RequestContext request, List<BackupAction> actions)
      throws InterruptedException {
    AtomicReference<Ledger> result = new AtomicReference<>();
    StateChangeRequest change =
        state -> {
          ClusterState next = enqueue(state, actions, request.actor(), context.clock().instant());
          result.set(next.ledger());
          return new Proposal.Accepted(next);
        };
    if (!request.isDryRun()) {
      context.change(change);
    } else {
      change.apply(context.state());
    }
    Ledger ledger = Objects.requireNonNull(result.get());
    return actions.stream()
        .flatMap(action -> queued(ledger, action).stream())
        .map(new OperationView(ledger, new Plan(List.of(), List.of()))::of)
        .toList();
  }

  /** Adds an operation for each action, unless an equal one is waiting. */
  public static ClusterState enqueue(
      ClusterState state, List<BackupAction> actions, String actor, Instant now) {
    ClusterState next = state;
    for (BackupAction action : actions) {
      if (queued(next.ledger(), action).isEmpty()) {
        next = next.withStarted(new WorkloadTask.Backup(action), actor, now);
      }
    }
    return next;
  }

  private static Optional<Operation> queued(Ledger ledger, BackupAction action) {
    return ledger.operations().running().stream()
        .filter(it -> it.task().equals(new WorkloadTask.Backup(action)))
        .findFirst();
  }

  /** The data that an interrupted restore has left must not displace the backup from before it. */
  static boolean isIncomplete(ApiContext context, Optional<StackName> stack) {
    return stack.filter(context.state()::isIncomplete).isPresent();
  }

  public BackupMessages.Started restore(
      RequestContext request, BackupId id, BackupMessages.Restore options)
      throws InterruptedException {
    RepositoryClient repository = RepositoryClient.of(context, RepositoryClient.access(context));
    BackupList.Item backup = repository.find(id);
    BackupManifest manifest = repository.manifest(id);
    if (options.name().isPresent() && (backup.stack().isEmpty() || options.path().isPresent())) {
      throw ApiException.badRequest(
          "only a whole stack can be restored under another name", "omit the name");
    }
    Optional<StackName> stack = options.name().or(backup::stack);
    RestoreJobList jobs = new RestoreJobList(context, repository, stack);
    if (options.path().isPresent()) {
      jobs.restoreFile(manifest, id, options.path().get());
      return new BackupMessages.Started(
          start(request, List.of(new BackupAction.RestoreFile(stack, id, options.path().get()))),
          List.of(backup),
          false,
          List.of());
    }
    boolean isCopy = !stack.equals(backup.stack());
    if (stack
            .flatMap(name -> new StackStateLookup(context, name).observed())
            .filter(it -> !it.isManaged())
            .isPresent()
        || (isCopy && jobs.isDeployed())) {
      throw ApiException.conflict(
          "stack \"" + stack.orElseThrow() + "\" exists already",
          "choose another name, or remove that stack");
    }
    stack.ifPresent(name ->
        ImageVolumeCheck.of(context, name, new StackStateLookup(context, name).effectiveRevision())
            .requireNoData());
    RestoreJobList.Restoration restoration = jobs.restoration(manifest, id, request.actor());
    boolean replaces = jobs.isDeployed() || !jobs.existing(restoration).isEmpty();
    var action =
        new BackupAction.Restore(
            stack,
            id,
            replaces,
            replaces && !request.isSet(ApiParameters.NO_BACKUP) && !isIncomplete(context, stack),
            stack.isPresent(),
            BackupAction.Restore.Stage.CHECK);
    if (queued(context.state().ledger(), action).isEmpty()) {
      restoration
          .stack()
          .ifPresent(it ->
              new StackData(context.state(), StackRepository.of(context))
                  .checkNoOperation(it.name(), it.revision().stack()));
    }
    return new BackupMessages.Started(
        start(request, List.of(action)),
        List.of(backup),
        replaces,
        warnings(action, manifest, restoration));
  }

  static List<String> unloadedDumps(BackupManifest manifest, BackupId id) {
    return manifest.parts().stream()
        .filter(saved -> saved.part().location().isEmpty())
        .map(saved ->
            "%s is not loaded automatically; to get it, run: pcctl backup download %s %1$s"
                .formatted(saved.part().name(), id))
        .toList();
  }

  private List<String> warnings(
      BackupAction.Restore action,
      BackupManifest manifest,
      RestoreJobList.Restoration restoration) {
    List<String> warnings =
        new ArrayList<>(restoration.stack().map(StackImport::warnings).orElse(List.of()));
    manifest.parts().forEach(part -> warnings.addAll(part.warnings()));
    restoration
        .untouched()
        .forEach(mount ->
            warnings.add(
                "%s is read-only, and is left as it is; to restore it too, move its directory away first"
                    .formatted(mount)));
    for (BackupJob.RestorePart part : restoration.parts()) {
      if (action.replaces()
          && part.deletes()
          && part.target().location().orElseThrow() instanceof DataLocation.Shared shared
          && LocalBindPlan.directory(context.state().spec(), action.stack().orElseThrow())
              .filter(shared.path()::isWithin)
              .isEmpty()) {
        warnings.add(
            "the restore includes %s, and deletes the files that were added to it since the backup"
                .formatted(shared.path()));
      }
    }
    warnings.addAll(unloadedDumps(manifest, action.backup()));
    return warnings;
  }
}
