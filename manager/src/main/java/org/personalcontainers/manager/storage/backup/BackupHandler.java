package org.personalcontainers.manager.storage.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.storage.BackupStatus;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.ServiceOverride;
import org.personalcontainers.core.json.BackupResults;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.operation.BackupAction.Restore.Stage;
import org.personalcontainers.core.operation.BackupId;
import org.personalcontainers.core.operation.BackupJob;
import org.personalcontainers.core.operation.BackupProgress;
import org.personalcontainers.core.operation.BackupResult;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.SavedPart;
import org.personalcontainers.core.operation.WorkloadTask;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.operation.OperationHandler;
import org.personalcontainers.manager.control.operation.RunningOperation;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.workload.deploy.DeploymentWriter;
import org.personalcontainers.manager.workload.deploy.ServiceOverrider;
import org.personalcontainers.manager.workload.deploy.StackImport;
import org.personalcontainers.manager.workload.stack.StackFileWriter;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;

/** Gives an operation on the repository its jobs, and ends it when the planner has run them. */
public final class BackupHandler implements OperationHandler<WorkloadTask.Backup> {
  private static final Duration CHECK_LIFETIME = Duration.ofMinutes(1);
  private static final int MAX_MESSAGE_LENGTH = 600;

  private final ApiContext context;
  private volatile Instant checked = Instant.EPOCH;

  public BackupHandler(ApiContext context) {
    this.context = context;
  }

  @Override
  public Class<WorkloadTask.Backup> type() {
    return WorkloadTask.Backup.class;
  }

  @Override
  public Wait advance(RunningOperation running, WorkloadTask.Backup task)
      throws InterruptedException {
    BackupProgress progress = task.progress().orElse(null);
    try {
      if (progress == null) {
        if (!new BackupQueue(
                context.state().ledger().operations(),
                context.lastPass().input(),
                context.clock().instant())
            .isNext(running.operation())) {
          return Wait.TURN;
        }
        begin(running, task.action());
      } else if (progress.error().isPresent()) {
        fail(running, task, progress.error().get());
      } else if (progress.next().isPresent()) {
        return Wait.WORK;
      } else if (task.action() instanceof BackupAction.Restore restore
          && restore.stage() != Stage.WRITE) {
        begin(running, restore.next());
      } else {
        succeed(running, task.action(), progress);
      }
    } catch (ApiException e) {
      if (List.of(ErrorCode.NO_LEADER, ErrorCode.UNAVAILABLE, ErrorCode.IN_PROGRESS)
          .contains(e.error().code())) {
        throw e;
      }
      fail(running, task, e.error().message() + "; " + e.error().remedy());
    } catch (DecodeException | IllegalArgumentException e) {
      fail(running, task, String.valueOf(e.getMessage()));
    }
    return Wait.WORK;
  }

  @Override
  public void fail(RunningOperation running, WorkloadTask.Backup task, String cause)
      throws InterruptedException {
    fail(running, cause, false);
  }

  /** The repository is checked first, because restic retries a backend for a quarter of an hour. */
  private void begin(RunningOperation running, BackupAction action) throws InterruptedException {
    RepositoryClient repository = RepositoryClient.of(context, RepositoryClient.access(context));
    if (Duration.between(checked, context.clock().instant()).abs().compareTo(CHECK_LIFETIME) > 0) {
      try {
        repository.requireReady();
        checked = context.clock().instant();
      } catch (ApiException e) {
        fail(running, e.error().message(), true);
        return;
      }
    }
    Supplier<BackupJobList> backups = () -> new BackupJobList(context, repository, action.stack());
    switch (action) {
      case BackupAction.BackUp backUp ->
          enter(running, action, backups.get().backUp(backUp.reason()));
      case BackupAction.TestRestore _ -> enter(running, action, backups.get().test());
      case BackupAction.Prune _ ->
          enter(
              running, action, backups.get().prune(context.state().spec().backup().orElseThrow()));
      case BackupAction.RestoreFile(_, BackupId id, String path) ->
          enter(
              running,
              action,
              new RestoreJobList(context, repository, action.stack())
                  .restoreFile(repository.manifest(id), id, path));
      case BackupAction.Restore restore -> {
        RestoreJobList jobs = new RestoreJobList(context, repository, action.stack());
        RestoreJobList.Restoration restoration =
            jobs.restoration(
                repository.manifest(restore.backup()),
                restore.backup(),
                running.operation().requestedBy());
        if (restore.stack().isPresent() && !restore.replaces()) {
          checkNew(jobs);
        }
        BackupProgress progress = jobs.restore(restore, restoration);
        if (restore.stage() == Stage.WRITE && restoration.stack().isPresent()) {
          enterWriteStage(running, action, progress, restoration.stack().get());
        } else {
          enter(running, action, progress);
        }
      }
    }
  }

  private void checkNew(RestoreJobList jobs) {
    ClusterState state = context.state();
    if (jobs.isDeployed()) {
      throw ApiException.conflict(
          "the stack exists already", "to replace it, run: pcctl backup restore");
    }
    if (state.spec().isPaused()
        && state.ledger().operations().unfinished().stream()
            .anyMatch(it ->
                !it.isRunning()
                    && it.task() instanceof WorkloadTask.Backup(BackupAction.Restore files, _)
                    && files.stack().isEmpty())) {
      throw ApiException.conflict(
          "the shared files were not restored", "run pcctl cluster restore again");
    }
  }

  private void enter(RunningOperation running, BackupAction action, BackupProgress progress)
      throws InterruptedException {
    running.enter(new WorkloadTask.Backup(action, Optional.of(progress)));
  }

  /** From this commit on, the stack has the restored revision and counts as having partial data. */
  private void enterWriteStage(
      RunningOperation running, BackupAction action, BackupProgress progress, StackImport stack)
      throws InterruptedException {
    var partial =
        new DesiredStack.PartialData(
            running.operation().id().value(),
            progress.jobs(BackupJob.RestorePart.class).stream()
                .map(job -> job.target().mount())
                .toList());
    new StackFileWriter(context)
        .commitWith(
            stack.files(),
            () -> {
              running.enter(
                  new WorkloadTask.Backup(action, Optional.of(progress)),
                  state -> stack.propose(state, partial));
              return progress;
            });
  }

  private void fail(RunningOperation running, String error, boolean unreachable)
      throws InterruptedException {
    checked = Instant.EPOCH;
    Instant now = context.clock().instant();
    String cause = error.substring(0, Math.min(error.length(), MAX_MESSAGE_LENGTH));
    BackupAction action = ((WorkloadTask.Backup) running.operation().task()).action();
    String message =
        cause
            + switch (action) {
              case BackupAction.BackUp it when it.deploys().isPresent() ->
                  ". The stack was not updated; to update it without a backup, add --no-backup";
              case BackupAction.Restore it ->
                  it.stage() == Stage.WRITE
                      ? ". The data is incomplete; repeat the restore"
                      : ". No data was changed";
              default -> "";
            };
    running.finish(
        Operation.State.FAILED,
        message,
        state ->
            new Proposal.Accepted(
                state,
                writes(
                    state,
                    action,
                    last ->
                        new BackupStatus.Result(
                            last.success(),
                            Optional.of(
                                new BackupStatus.Failure(
                                    now,
                                    cause,
                                    unreachable,
                                    1
                                        + last.failure()
                                            .map(BackupStatus.Failure::attempts)
                                            .orElse(0)))))));
  }

  private List<DocumentWrite> writes(
      ClusterState state, BackupAction action, UnaryOperator<BackupStatus.Result> change) {
    List<DocumentWrite> writes = new ArrayList<>();
    if (!(action instanceof BackupAction.Restore || action instanceof BackupAction.RestoreFile)) {
      BackupRecords records = BackupRecords.of(context);
      writes.add(
          records.write(
              records
                  .results()
                  .with(
                      action,
                      change.apply(records.results().of(action)),
                      BackupRecords.targets(state.stacks()))));
    }
    if (action instanceof BackupAction.BackUp backUp && backUp.deploys().isPresent()) {
      action.stack().flatMap(StackRepository.of(context)::deletePending).ifPresent(writes::add);
    }
    return writes;
  }

  private BackupStatus.Success summarize(BackupProgress progress) {
    Instant now = context.clock().instant();
    List<SavedPart> parts =
        new ArrayList<>(
            BackupResults.of(progress.results(), BackupResult.Saved.class).stream()
                .map(BackupResult.Saved::part)
                .toList());
    List<String> warnings =
        parts.stream().flatMap(part -> part.warnings().stream()).limit(3).toList();
    progress.jobs(BackupJob.TestPart.class).forEach(job -> parts.add(job.saved()));
    return new BackupStatus.Success(
        now,
        Math.max(0, Duration.between(progress.startedAt(), now).toSeconds()),
        parts.stream().mapToLong(SavedPart::savedBytes).sum(),
        BackupResults.of(progress.results(), BackupResult.Tested.class).stream()
            .anyMatch(BackupResult.Tested::sampled),
        warnings);
  }

  private void succeed(RunningOperation running, BackupAction action, BackupProgress progress)
      throws InterruptedException {
    BackupStatus.Success success = summarize(progress);
    Optional<StackName> stopped =
        action
            .stack()
            .filter(stack ->
                action instanceof BackupAction.Restore it
                    && it.starts()
                    && StackImport.staysStopped(context, stack));
    String message =
        Stream.concat(Stream.of(message(action, progress, success)), progress.notes().stream())
                .collect(Collectors.joining("; "))
            + stopped
                .map(stack ->
                    "; it stays stopped, because it uses a LAN address or a NAS share; when the original cluster is gone, run: pcctl stack start "
                        + stack)
                .orElse("");
    running.finish(
        Operation.State.SUCCEEDED,
        message,
        done -> {
          Proposal next =
              switch (action) {
                case BackupAction.BackUp it when it.deploys().isPresent() ->
                    new DeploymentWriter(context, it.stack().orElseThrow())
                        .deployPending(done, running.operation().requestedBy());
                case BackupAction.Restore it when it.stack().isPresent() -> {
                  ClusterState complete = done.withCompleteData(it.stack().get());
                  yield new Proposal.Accepted(
                      it.starts() && stopped.isEmpty()
                          ? StackImport.started(context, complete, it.stack().get())
                          : complete);
                }
                default -> new Proposal.Accepted(done);
              };
          List<DocumentWrite> writes =
              writes(
                  done,
                  action,
                  _ -> new BackupStatus.Result(Optional.of(success), Optional.empty()));
          return next instanceof Proposal.Accepted accepted
              ? new Proposal.Accepted(
                  accepted.state(),
                  Stream.concat(accepted.writes().stream(), writes.stream()).toList())
              : next;
        });
    if (action instanceof BackupAction.BackUp it && it.deploys().isPresent()) {
      recordImages(
          it.stack().orElseThrow(),
          it.deploys().get(),
          progress.jobs(BackupJob.SaveManifest.class).getFirst());
    }
  }

  private static String message(
      BackupAction action, BackupProgress progress, BackupStatus.Success success) {
    String size = ByteSizes.format(success.bytes());
    return switch (action) {
      case BackupAction.BackUp _ ->
          Stream.concat(
                  Stream.of(
                      "backup %s has %s"
                          .formatted(
                              BackupResults.of(progress.results(), BackupResult.Completed.class)
                                  .getFirst()
                                  .id(),
                              size)),
                  success.warnings().stream())
              .collect(Collectors.joining("; "));
      case BackupAction.TestRestore _ ->
          "restored and verified " + (success.sampled() ? "a sample of " : "") + size;
      case BackupAction.Prune _ ->
          BackupResults.of(progress.results(), BackupResult.Pruned.class).getFirst().snapshots()
              + " snapshots were deleted";
      case BackupAction.RestoreFile _ ->
          "restored as "
              + BackupResults.of(progress.results(), BackupResult.Placed.class).getFirst().path();
      case BackupAction.Restore it ->
          "the data is restored"
              + (it.keeps() ? "; pcctl backup history lists the files that it has replaced" : "");
    };
  }

  /** As after an update without a backup, a rollback gets the images that ran. */
  private void recordImages(StackName stack, int deployed, BackupJob.SaveManifest backup)
      throws InterruptedException {
    Map<ServiceName, ServiceOverride> images = new TreeMap<>();
    backup
        .images()
        .forEach((service, image) -> images.put(service, ServiceOverride.ofImage(image)));
    if (StackRepository.of(context)
        .find(stack, deployed)
        .filter(it -> it.causeKind() == StackRevision.CauseKind.IMAGE_UPDATE)
        .isPresent()) {
      new ServiceOverrider(context, stack).recordImages(backup.revision().orElseThrow(), images);
    }
  }
}
