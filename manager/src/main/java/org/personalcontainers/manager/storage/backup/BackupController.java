package org.personalcontainers.manager.storage.backup;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.api.BackupStatus;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.OperationList;
import org.personalcontainers.core.api.PlanResponse;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.ServiceOverride;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.operation.BackupAction.Restore.Stage;
import org.personalcontainers.core.operation.BackupId;
import org.personalcontainers.core.operation.BackupJob;
import org.personalcontainers.core.operation.BackupProgress;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.operation.SavedPart;
import org.personalcontainers.core.process.PeriodicTask;
import org.personalcontainers.core.spec.BackupSpec;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.manager.control.operation.OperationService;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.workload.deploy.ServiceOverrider;
import org.personalcontainers.manager.workload.deploy.StackImport;
import org.personalcontainers.manager.workload.deploy.StackUpdater;
import org.personalcontainers.manager.workload.stack.StackFileWriter;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;

/**
 * Runs on the leader. Starts the scheduled operations, gives one operation at a time its jobs, and
 * ends it when the planner has run them. Every step is one commit, so the next leader continues.
 */
public final class BackupController {
  private static final String SCHEDULE = "schedule";
  private static final Duration INTERVAL = Duration.ofSeconds(20);

  /** An operation whose next job cannot start must not block the queue, or keep a stack stopped. */
  private static final Duration STALL_TIMEOUT = Duration.ofMinutes(5);

  /** After this time, restic takes the lock of a failed node for stale. */
  private static final Duration RETRY_DELAY = Duration.ofMinutes(35);

  private static final Duration CHECK_LIFETIME = Duration.ofMinutes(1);
  private static final int MAX_MESSAGE_LENGTH = 600;

  private final ApiContext context;
  private Instant checked = Instant.MIN;
  private Optional<JobId> awaited = Optional.empty();
  private Instant lastActivity = Instant.MIN;

  public BackupController(ApiContext context) {
    this.context = context;
  }

  public static PeriodicTask start(ApiContext context, Consumer<String> log) {
    BackupController controller = new BackupController(context);
    return new PeriodicTask("run backups", Duration.ofSeconds(5), log)
        .repeat(
            Duration.ZERO,
            Duration.ZERO,
            () -> {
              long changes = context.cluster().changes();
              controller.runPass();
              context.cluster().awaitChange(changes, INTERVAL);
            });
  }

  public void runPass() throws InterruptedException {
    if (context.cluster().lastPass().isEmpty()) {
      awaited = Optional.empty();
      return;
    }
    ClusterState state = context.state();
    List<Operation> all = state.ledger().operations().running();
    Optional<Operation> next =
        all.stream()
            .filter(
                operation ->
                    operation.task() instanceof OperationTask.Backup task
                        && (task.progress().isPresent() || canStart(operation, all)))
            .min(
                Comparator.comparing((Operation it) -> task(it).progress().isEmpty())
                    .thenComparing(it -> !isUrgent(task(it))));
    if (next.isPresent()) {
      advance(next.get(), task(next.get()));
    } else if (state.spec().backup().filter(spec -> !spec.paused()).isPresent()) {
      schedule(state, state.spec().backup().orElseThrow());
    }
  }

  private static OperationTask.Backup task(Operation operation) {
    return (OperationTask.Backup) operation.task();
  }

  private static boolean isUrgent(OperationTask.Backup task) {
    return task.changesStack() || task.action() instanceof BackupAction.RestoreFile;
  }

  private static boolean canStart(Operation operation, List<Operation> running) {
    return (operation.approved()
            || !(task(operation).action() instanceof BackupAction.Restore restore
                && restore.replaces()))
        && running.stream()
            .noneMatch(
                other ->
                    !(other.task() instanceof OperationTask.Backup)
                        && (other.task().scope().overlaps(operation.task().scope())
                            || (other.task() instanceof OperationTask.MaintainNodes task
                                && task.drains())));
  }

  private void schedule(ClusterState state, BackupSpec spec) throws InterruptedException {
    BackupRecords records = BackupRecords.of(context);
    BackupRecords.Results results = records.results();
    Instant now = context.clock().instant();
    boolean runs =
        spec.schedule()
            .previous(now, spec.timeZone().id())
            .filter(results.lastRun()::isBefore)
            .isPresent();
    boolean tests =
        spec.restoreTest()
                .previous(now, spec.timeZone().id())
                .filter(results.lastTest()::isBefore)
                .isPresent()
            && !runs;
    List<BackupAction> actions = new ArrayList<>();
    for (Optional<StackName> target : BackupRecords.targets(state.stacks())) {
      BackupStatus.Result last = results.backup(target);
      if (runs
          || last.failure()
              .filter(it -> it.attempts() == 1 && it.at().plus(RETRY_DELAY).isBefore(now))
              .isPresent()) {
        actions.add(
            new BackupAction.BackUp(target, BackupAction.Reason.SCHEDULE, Optional.empty()));
      }
      if (tests && last.success().isPresent()) {
        actions.add(new BackupAction.TestRestore(target));
      }
    }
    if (runs && spec.prune()) {
      actions.add(new BackupAction.Prune());
    }
    if ((tests || !actions.isEmpty()) && records.access(state.spec()).isPresent()) {
      var updated =
          new BackupRecords.Results(
              results.since(),
              runs ? now : results.lastRun(),
              tests ? now : results.lastTest(),
              results.byAction());
      context.changeReadingStore(
          current ->
              new Proposal.Accepted(
                  BackupService.enqueue(current, actions, SCHEDULE, now),
                  List.of(records.write(updated))));
    }
  }

  private void advance(Operation operation, OperationTask.Backup task) throws InterruptedException {
    BackupProgress progress = task.progress().orElse(null);
    try {
      if (progress == null) {
        begin(operation, task.action());
      } else if (progress.error().isPresent()) {
        fail(operation, progress.error().get(), false);
      } else if (progress.next().isPresent()) {
        checkActivity(operation, task);
      } else if (task.action() instanceof BackupAction.Restore restore
          && restore.stage() != Stage.WRITE) {
        begin(operation, restore.next());
      } else {
        succeed(operation, task.action(), progress);
      }
    } catch (ApiException e) {
      if (e.error().code() == ErrorCode.NO_LEADER
          || (e.error().code() == ErrorCode.UNAVAILABLE && !isStalled(operation.job("start")))) {
        throw e;
      }
      fail(operation, e.error().message() + "; " + e.error().remedy(), false);
    } catch (DecodeException | IllegalArgumentException e) {
      fail(operation, String.valueOf(e.getMessage()), false);
    }
  }

  private boolean isStalled(JobId job) {
    if (!awaited.equals(Optional.of(job))) {
      awaited = Optional.of(job);
      lastActivity = context.clock().instant();
    }
    return lastActivity.plus(STALL_TIMEOUT).isBefore(context.clock().instant());
  }

  /** A restore that has changed data waits, because giving up would leave the stack stopped. */
  private void checkActivity(Operation operation, OperationTask.Backup task)
      throws InterruptedException {
    JobId job = operation.job(task.jobName());
    if (context.lastPass().input().statuses().values().stream()
        .anyMatch(node -> node.job(job).isPresent())) {
      awaited = Optional.empty();
    } else if (isStalled(job) && !task.writes()) {
      OperationList.Item item = new OperationService(context).get(operation.id());
      String reason =
          item.waiting().stream().map(PlanResponse.Wait::text).findFirst().orElse(item.phase());
      fail(
          operation,
          "no progress for %d minutes: %s".formatted(STALL_TIMEOUT.toMinutes(), reason),
          false);
    }
  }

  /** The repository is checked first, because restic retries a backend for a quarter of an hour. */
  private void begin(Operation operation, BackupAction action) throws InterruptedException {
    RepositoryClient repository = RepositoryClient.of(context, RepositoryClient.access(context));
    if (checked.plus(CHECK_LIFETIME).isBefore(context.clock().instant())) {
      try {
        repository.requireReady();
        checked = context.clock().instant();
      } catch (ApiException e) {
        fail(operation, e.error().message(), true);
        return;
      }
    }
    BackupJobList jobs = new BackupJobList(context, repository, action.stack());
    switch (action) {
      case BackupAction.BackUp backUp ->
          commit(operation, action, jobs.backUp(backUp.reason()), Optional.empty());
      case BackupAction.TestRestore _ -> commit(operation, action, jobs.test(), Optional.empty());
      case BackupAction.Prune _ ->
          commit(
              operation,
              action,
              jobs.prune(context.state().spec().backup().orElseThrow()),
              Optional.empty());
      case BackupAction.RestoreFile(_, BackupId id, String path) ->
          commit(
              operation,
              action,
              jobs.restoreFile(repository.manifest(id), id, path),
              Optional.empty());
      case BackupAction.Restore restore -> {
        BackupJobList.Restoration restoration =
            jobs.restoration(repository.manifest(restore.backup()), operation.requestedBy());
        if (restore.stack().isPresent() && !restore.replaces()) {
          checkNew(jobs);
        }
        commit(
            operation,
            action,
            jobs.restore(restore, restoration),
            restoration.stack().filter(_ -> restore.stage() == Stage.WRITE));
      }
    }
  }

  private void checkNew(BackupJobList jobs) {
    ClusterState state = context.state();
    if (jobs.isDeployed()) {
      throw ApiException.conflict(
          "the stack exists already", "to replace it, run: pcctl backup restore");
    }
    if (state.spec().isPaused()
        && state.ledger().operations().unfinished().stream()
            .anyMatch(
                it ->
                    !it.isRunning()
                        && it.task() instanceof OperationTask.Backup(BackupAction.Restore files, _)
                        && files.stack().isEmpty())) {
      throw ApiException.conflict(
          "the shared files were not restored", "run pcctl cluster restore again");
    }
  }

  private void commit(
      Operation operation,
      BackupAction action,
      BackupProgress progress,
      Optional<StackImport> stack)
      throws InterruptedException {
    Operation next = operation.withTask(new OperationTask.Backup(action, Optional.of(progress)));
    new StackFileWriter(context)
        .commitWith(
            stack.map(StackImport::files).orElse(Map.of()),
            () -> {
              change(
                  operation,
                  state -> {
                    ClusterState begun =
                        state.with(state.ledger().with(state.ledger().operations().with(next)));
                    return stack.map(it -> it.propose(begun)).orElse(new Proposal.Accepted(begun));
                  });
              return next;
            });
  }

  /** Does nothing if the operation has changed, for example because it was canceled. */
  private void change(Operation operation, Function<ClusterState, Proposal> change)
      throws InterruptedException {
    context.changeReadingStore(
        state ->
            state.ledger().operations().get(operation.id()).equals(Optional.of(operation))
                ? change.apply(state)
                : new Proposal.Accepted(state));
  }

  private void fail(Operation operation, String error, boolean unreachable)
      throws InterruptedException {
    checked = Instant.MIN;
    Instant now = context.clock().instant();
    String cause = error.substring(0, Math.min(error.length(), MAX_MESSAGE_LENGTH));
    BackupAction action = task(operation).action();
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
    change(
        operation,
        state ->
            new Proposal.Accepted(
                state.withFinished(operation, Operation.State.FAILED, message, now),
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

  private void succeed(Operation operation, BackupAction action, BackupProgress progress)
      throws InterruptedException {
    Instant now = context.clock().instant();
    List<SavedPart> parts = new ArrayList<>();
    for (var json : progress.resultsOf(BackupJob.SavePart.class)) {
      parts.add(JsonCodec.stored(SavedPart.class).read(json.getBytes(StandardCharsets.UTF_8)));
    }
    List<String> warnings =
        parts.stream().flatMap(part -> part.warnings().stream()).limit(3).toList();
    progress.jobs(BackupJob.TestPart.class).forEach(job -> parts.add(job.saved()));
    var success =
        new BackupStatus.Success(
            now,
            Duration.between(progress.startedAt(), now).toSeconds(),
            parts.stream().mapToLong(SavedPart::bytes).sum(),
            progress.resultsOf(BackupJob.TestPart.class).contains("true"),
            warnings);
    String message = message(action, progress, success);
    change(
        operation,
        state -> {
          ClusterState done =
              state.withFinished(operation, Operation.State.SUCCEEDED, message, now);
          Proposal next =
              switch (action) {
                case BackupAction.BackUp it when it.deploys().isPresent() ->
                    new StackUpdater(context, it.stack().orElseThrow())
                        .deployPending(done, operation.requestedBy());
                case BackupAction.Restore it when it.starts() ->
                    new Proposal.Accepted(
                        StackImport.started(context, done, it.stack().orElseThrow()));
                default -> new Proposal.Accepted(done);
              };
          List<DocumentWrite> writes =
              writes(
                  state,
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
                  Stream.of("backup %s has %s".formatted(progress.results().getLast(), size)),
                  success.warnings().stream())
              .collect(Collectors.joining("; "));
      case BackupAction.TestRestore _ ->
          "restored and verified " + (success.sampled() ? "a sample of " : "") + size;
      case BackupAction.Prune _ -> progress.results().getLast() + " snapshots were deleted";
      case BackupAction.RestoreFile _ -> "restored as " + progress.results().getLast();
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
