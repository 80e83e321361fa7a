package org.personalcontainers.manager.storage.backup;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.personalcontainers.core.api.storage.BackupList;
import org.personalcontainers.core.api.storage.BackupStatus;
import org.personalcontainers.core.api.workload.StackTasks;
import org.personalcontainers.core.compose.BlockVolumeGroup;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.yaml.NamedVolumes;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.operation.BackupJob;
import org.personalcontainers.core.operation.BackupPart;
import org.personalcontainers.core.operation.BackupProgress;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.SavedPart;
import org.personalcontainers.core.operation.WorkloadTask;
import org.personalcontainers.core.spec.BackupSpec;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.planner.Planner;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.workload.image.ImageVolumeCheck;
import org.personalcontainers.manager.workload.stack.BackupCoverage;
import org.personalcontainers.manager.workload.stack.StackData;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackStateLookup;
import org.personalcontainers.manager.workload.stack.StackTaskLookup;

/** Collects the jobs of one operation, and chooses those that back up, test and prune. */
final class BackupJobList {
  private static final int BACKUP_ATTEMPTS = 3;
  private static final int FIRST_BACKUP_ATTEMPTS = 20;

  private final ApiContext context;
  private final RepositoryClient repository;
  private final Optional<StackName> stack;
  private final ClusterState state;
  private final StackData data;
  private final BackupCoverage coverage;
  private final Optional<StackRevision> current;
  private final List<BackupProgress.Assignment> jobs = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final List<StackTasks.Task> tasks;

  BackupJobList(ApiContext context, RepositoryClient repository, Optional<StackName> stack) {
    this.context = context;
    this.repository = repository;
    this.stack = stack;
    this.state = context.state();
    this.data = new StackData(state, StackRepository.of(context));
    this.coverage = new BackupCoverage(data);
    this.current = stack.flatMap(name -> new StackStateLookup(context, name).effectiveRevision());
    this.tasks =
        isRunning() ? new StackTaskLookup(context).list(stack.orElseThrow()).tasks() : List.of();
  }

  StackData data() {
    return data;
  }

  Optional<StackRevision> current() {
    return current;
  }

  private boolean isRunning() {
    return stack.map(state.stacks()::get).orElse(null) instanceof DesiredStack.Running;
  }

  BackupCoverage.Covered covered(boolean running) {
    return stack.isEmpty()
        ? coverage.ofCluster()
        : coverage.of(stack.get(), current.orElseThrow(this::removed), running);
  }

  ApiException removed() {
    return ApiException.notFound(
        "stack \"" + stack.orElseThrow() + "\" is not deployed",
        "to list stacks, run: pcctl stack ls");
  }

  void addNote(String note) {
    notes.add(note);
  }

  BackupProgress progress(boolean stops, List<BlockVolumeGroup> volumes) {
    return new BackupProgress(
        context.clock().instant(), stops, volumes, jobs, List.of(), Optional.empty(), notes);
  }

  List<BlockVolumeGroup> currentVolumes() {
    return current
        .map(revision -> NamedVolumes.blockGroups(revision.stack(), stack.orElseThrow()))
        .orElse(List.of());
  }

  /** Prefers the node of the part's service, which has its image and the locks of its files. */
  NodeName nodeOf(BackupPart part) {
    return part.location().orElse(null) instanceof DataLocation.Local local
        ? local.node()
        : nodeOfService(part);
  }

  private NodeName nodeOfService(BackupPart part) {
    return nodeOfTask(part)
        .or(() -> Planner.deployingNode(context.lastPass().input()))
        .orElse(repository.node());
  }

  /** Returns where the part's service runs, or else another one that mounts its files. */
  private Optional<NodeName> nodeOfTask(BackupPart part) {
    Stream<ServiceName> others =
        current.stream()
            .flatMap(
                revision -> NamedVolumes.mounts(revision.stack(), stack.orElseThrow()).stream())
            .filter(mount -> part.dump().isEmpty() && data.location(mount).equals(part.location()))
            .map(mount -> mount.service().name());
    return Stream.concat(part.service().stream(), others)
        .flatMap(service ->
            tasks.stream().filter(task -> task.isRunning() && task.service().equals(service)))
        .flatMap(task -> task.node().stream())
        .findFirst();
  }

  void add(BackupJob job, Optional<DataLocation> location, NodeName node, boolean movable) {
    jobs.add(new BackupProgress.Assignment(new BackgroundJob.Backup(job), location, node, movable));
  }

  void awaitUnused(List<BackupPart> parts) {
    for (NodeName node : state.spec().nodes().keySet()) {
      List<DataLocation> here =
          parts.stream()
              .flatMap(part -> part.location().stream())
              .filter(it -> !(it instanceof DataLocation.Local local) || local.node().equals(node))
              .filter(it ->
                  stack.isPresent() && coverage.otherUsers(stack.get(), it).findAny().isEmpty())
              .toList();
      if (!here.isEmpty()) {
        jobs.add(
            new BackupProgress.Assignment(
                new BackgroundJob.AwaitUnused(here), Optional.empty(), node, false));
      }
    }
  }

  BackupProgress backUp(BackupAction.Reason reason) {
    stack.ifPresent(data::requireCompleteData);
    if (stack.isEmpty() && state.ledger().operations().partialSharedFiles().isPresent()) {
      throw ApiException.conflict(
          "only a part of the shared files is restored", "repeat the restore");
    }
    BackupCoverage.Covered covered = covered(isRunning());
    // A stack that is stopped must not be started during the copy, and may still be stopping.
    boolean stops =
        stack.isPresent() && !covered.parts().isEmpty() && (covered.stops() || !isRunning());
    if (stops) {
      ImageVolumeCheck.of(context, stack.orElseThrow(), current).requireNoData();
    }
    save(covered.parts(), reason, stops);
    return progress(stops, currentVolumes());
  }

  void save(List<BackupPart> parts, BackupAction.Reason reason, boolean stops) {
    if (stops) {
      awaitUnused(parts);
    }
    String run = UUID.randomUUID().toString().substring(0, 13);
    for (BackupPart part : parts) {
      boolean movable =
          part.dump().isEmpty()
              && part.location().orElse(null) instanceof DataLocation.Shared shared
              && state.spec().storage().sharedVolumes().stream()
                  .anyMatch(it ->
                      it.mount().equals(shared.mount())
                          && state.ledger().volumes().get(it.name())
                              instanceof VolumeRecord.Created);
      boolean live =
          isRunning()
              && !stops
              && (!(part.location().orElse(null) instanceof DataLocation.Shared)
                  || nodeOfTask(part).isPresent());
      // Docker creates a volume when its service starts.
      boolean optional =
          reason == BackupAction.Reason.RESTORE
              || part.service()
                  .flatMap(
                      service -> current.flatMap(it -> it.renderedServices().replicas(service)))
                  .equals(Optional.of(0));
      var job =
          new BackupJob.SavePart(
              run,
              stack,
              part,
              live,
              optional,
              BackupRecords.of(context).results().backup(stack).success().isEmpty());
      add(job, part.location(), nodeOf(part), movable);
    }
    SortedMap<ServiceName, String> images = new TreeMap<>();
    current
        .map(StackRevision::images)
        .orElseGet(TreeMap::new)
        .forEach((service, image) ->
            new StackStateLookup(context, stack.orElseThrow())
                .observed()
                .map(observed -> observed.services().get(service))
                .flatMap(ServiceStatus::pinnedImage)
                .filter(pinned ->
                    ImageReference.parse(image)
                        .filter(own ->
                            own.digest().isEmpty()
                                && own.name().equals(pinned.name())
                                && own.tag().equals(pinned.tag()))
                        .isPresent())
                .flatMap(ImageReference::digest)
                .ifPresent(digest -> images.put(service, image + "@" + digest)));
    add(
        new BackupJob.SaveManifest(
            run, stack, reason, current.map(StackRevision::number), images, List.of()),
        Optional.empty(),
        repository.node(),
        true);
  }

  /** The sample is random, because a counter that grows in fixed steps can skip files forever. */
  BackupProgress test() {
    long round = ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE);
    BackupList.Item last =
        repository.backups().stream()
            .filter(it ->
                it.stack().equals(stack)
                    && it.cluster().equals(repository.access().host())
                    && it.reason() != BackupAction.Reason.RESTORE)
            .findFirst()
            .orElseThrow(() ->
                ApiException.notFound(
                    "the repository has no backup of " + BackupAction.describe(stack),
                    "to make one, run: pcctl backup run"));
    for (SavedPart saved : repository.manifest(last.id()).parts()) {
      if (saved.snapshot().isPresent()) {
        if (saved.part().location().isEmpty()) {
          notes.add(saved.part().name() + " was only read, because a restore cannot load it");
        }
        var job = new BackupJob.TestPart(saved, round);
        add(job, Optional.empty(), nodeOfService(saved.part()), true);
      }
    }
    return progress(false, List.of());
  }

  BackupProgress prune(BackupSpec spec) {
    SortedMap<StackName, List<Integer>> revisions = new TreeMap<>();
    for (var name : state.stacks().keySet()) {
      revisions.put(
          name, data.repository().revisions(name).stream().map(StackRevision::number).toList());
    }
    boolean keepsData = BackupRecords.targets(state.stacks()).stream().anyMatch(this::mayContinue);
    var job = new BackupJob.Forget(spec.keep(), spec.timeZone(), revisions, keepsData);
    add(job, Optional.empty(), repository.node(), true);
    return progress(false, List.of());
  }

  /**
   * Returns whether the next backup can use what an unfinished one has sent. A stack whose backup
   * always fails must not let the repository grow forever.
   */
  private boolean mayContinue(Optional<StackName> target) {
    BackupStatus.Result last = BackupRecords.of(context).results().backup(target);
    int attempts = last.success().isEmpty() ? FIRST_BACKUP_ATTEMPTS : BACKUP_ATTEMPTS;
    var task =
        new WorkloadTask.Backup(
            new BackupAction.BackUp(target, BackupAction.Reason.MANUAL, Optional.empty()));
    return last.failure().filter(it -> it.attempts() <= attempts).isPresent()
        || state
            .ledger()
            .operations()
            .latestLike(task)
            .filter(it -> it.state() == Operation.State.CANCELED)
            .isPresent();
  }
}
