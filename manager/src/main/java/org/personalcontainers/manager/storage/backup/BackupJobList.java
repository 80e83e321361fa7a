package org.personalcontainers.manager.storage.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.api.storage.BackupList;
import org.personalcontainers.core.api.storage.BackupStatus;
import org.personalcontainers.core.api.workload.StackTasks;
import org.personalcontainers.core.backup.BackupManifest;
import org.personalcontainers.core.compose.BlockVolumeGroup;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.yaml.NamedVolumes;
import org.personalcontainers.core.compose.yaml.VolumeMount;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.json.DataUsage;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.operation.BackupId;
import org.personalcontainers.core.operation.BackupJob;
import org.personalcontainers.core.operation.BackupPart;
import org.personalcontainers.core.operation.BackupProgress;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.SavedPart;
import org.personalcontainers.core.operation.WorkloadTask;
import org.personalcontainers.core.spec.BackupSpec;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.core.status.DockerVolumes;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.manager.control.planner.Planner;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.Attribution;
import org.personalcontainers.manager.workload.deploy.StackImport;
import org.personalcontainers.manager.workload.image.ImageVolumeCheck;
import org.personalcontainers.manager.workload.ownership.BindSourceUploads;
import org.personalcontainers.manager.workload.ownership.StackOwnership;
import org.personalcontainers.manager.workload.stack.BackupCoverage;
import org.personalcontainers.manager.workload.stack.StackData;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackStateLookup;
import org.personalcontainers.manager.workload.stack.StackTaskLookup;

/** Chooses the jobs of one operation, or of one stage of a restore. */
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

  /**
   * What a restore writes.
   *
   * @param stack empty for the shared files
   * @param untouched the read-only mounts that exist, and are therefore left alone
   */
  record Restoration(
      Optional<StackImport> stack,
      List<BackupJob.RestorePart> parts,
      List<BlockVolumeGroup> volumes,
      List<String> untouched) {}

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

  private boolean isRunning() {
    return stack.map(state.stacks()::get).orElse(null) instanceof DesiredStack.Running;
  }

  private BackupCoverage.Covered covered(boolean running) {
    return stack.isEmpty()
        ? coverage.ofCluster()
        : coverage.of(stack.get(), current.orElseThrow(this::removed), running);
  }

  private ApiException removed() {
    return ApiException.notFound(
        "stack \"" + stack.orElseThrow() + "\" is not deployed",
        "to list stacks, run: pcctl stack ls");
  }

  private BackupProgress progress(boolean stops, List<BlockVolumeGroup> volumes) {
    return new BackupProgress(
        context.clock().instant(), stops, volumes, jobs, List.of(), Optional.empty(), notes);
  }

  private List<BlockVolumeGroup> currentVolumes() {
    return current
        .map(revision -> NamedVolumes.blockGroups(revision.stack(), stack.orElseThrow()))
        .orElse(List.of());
  }

  /** Prefers the node of the part's service, which has its image and the locks of its files. */
  private NodeName nodeOf(BackupPart part) {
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

  private void add(BackupJob job, Optional<DataLocation> location, NodeName node, boolean movable) {
    jobs.add(new BackupProgress.Assignment(new BackgroundJob.Backup(job), location, node, movable));
  }

  private void awaitUnused(List<BackupPart> parts) {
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

  private void save(List<BackupPart> parts, BackupAction.Reason reason, boolean stops) {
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

  BackupProgress restoreFile(BackupManifest manifest, BackupId backup, String path) {
    BackupBrowser.Place place = BackupBrowser.find(manifest, path);
    if (place.saved().part().dump().isPresent()) {
      throw ApiException.unprocessable(
          path + " is a dump",
          "restore the whole stack, or run: pcctl backup download " + backup + " " + path);
    }
    BackupPart target =
        target(place.saved().part(), stack.map(_ -> current.orElseThrow(this::removed)));
    if (place.path().isEmpty() && place.saved().attributes().isPresent()) {
      throw ApiException.unprocessable(
          path + " is a whole mount",
          "choose a file or a directory in it, or restore the whole stack");
    }
    var job = new BackupJob.RestorePath(place.saved(), target, place.path(), ".restored-" + backup);
    add(job, target.location(), nodeOf(target), false);
    return progress(false, currentVolumes());
  }

  /** Returns the part at the place where the revision, or else the cluster, has its mount. */
  private BackupPart target(BackupPart saved, Optional<StackRevision> revision) {
    Optional<BackupPart> target =
        revision.isEmpty()
            ? coverage.ofCluster().parts().stream()
                .filter(part -> part.mount().equals(saved.mount()))
                .findFirst()
            : NamedVolumes.mounts(revision.get().stack(), stack.orElseThrow()).stream()
                .filter(mount ->
                    BackupCoverage.name(mount.service(), mount.mount()).equals(saved.mount()))
                .flatMap(mount -> data.location(mount).stream())
                .findFirst()
                .map(saved::at);
    return target.orElseThrow(() ->
        ApiException.unprocessable(
            "the cluster has no place for " + saved.mount(),
            "add the shared volume or the node label that it needs, or get its files with: pcctl backup download"));
  }

  /** The files that a removed stack had left have no revision, and go into the deployed one. */
  private BackupManifest withRevision(BackupManifest manifest) {
    if (manifest.revision().isPresent() || current.isEmpty() || !manifest.stack().equals(stack)) {
      return manifest;
    }
    Optional<Integer> number = current.map(StackRevision::number);
    try {
      BackupManifest.Export export =
          BackupRecords.export(context.cluster(), stack, number.map(Long::valueOf));
      // The owner at the time of the backup decides who may get its files.
      SortedMap<String, String> documents = new TreeMap<>(export.documents());
      documents.remove(StackOwnership.DOCUMENT.value());
      documents.putAll(manifest.export().documents());
      return new BackupManifest(
          stack,
          number,
          manifest.images(),
          manifest.parts(),
          new BackupManifest.Export(
              export.clusterYaml(),
              export.composeFile(),
              export.stacks(),
              export.running(),
              documents));
    } catch (IOException e) {
      throw ApiException.unavailable(String.valueOf(e.getMessage()), "try again");
    }
  }

  /** Throws if the backup cannot be restored here. Changes nothing. */
  Restoration restoration(BackupManifest manifest, BackupId id, String actor) {
    notes.addAll(BackupService.unloadedDumps(manifest, id));
    Optional<StackImport> imported =
        stack.map(name ->
            StackImport.of(
                context,
                name,
                withRevision(manifest),
                ClusterRestorer.replacements(manifest, state.spec()),
                new Attribution(actor, context.clock().instant())));
    List<BlockVolumeGroup> volumes =
        imported
            .map(it -> NamedVolumes.blockGroups(it.revision().stack(), it.name()))
            .orElse(List.of());
    List<BackupJob.RestorePart> parts = new ArrayList<>();
    List<String> untouched = new ArrayList<>();
    for (SavedPart saved : manifest.parts()) {
      if (saved.snapshot().isPresent() && saved.part().location().isPresent()) {
        BackupPart target = target(saved.part(), imported.map(StackImport::revision));
        if (imported.filter(it -> isLeftAlone(target, it.revision())).isPresent()) {
          untouched.add(target.mount());
          notes.add(target.mount() + " is read-only, and was left as it is");
          continue;
        }
        stack.ifPresent(name -> check(name, saved, target.location().orElseThrow(), volumes));
        long imageBytes =
            target.location().orElseThrow() instanceof DataLocation.Block(var volume)
                ? DataUsage.of(saved)
                    .imageBytes(
                        volumes.stream()
                            .mapToLong(group -> group.limitBytes().getOrDefault(volume, 0L))
                            .max()
                            .orElse(0))
                : 0;
        parts.add(new BackupJob.RestorePart(saved, target, stack.isPresent(), imageBytes));
      }
    }
    return new Restoration(imported, parts, volumes, untouched);
  }

  /**
   * The stack cannot have changed what it only reads, so its files are someone else's. The answer
   * must not change once a restore has begun to write there.
   */
  private boolean isLeftAlone(BackupPart target, StackRevision revision) {
    StackName name = stack.orElseThrow();
    ComposeFile file = revision.renderedServices().file();
    return target.location().orElseThrow() instanceof DataLocation.Shared shared
        && VolumeMount.all(file, name).stream()
            .filter(mount -> data.location(mount).equals(target.location()))
            .allMatch(VolumeMount::isReadOnly)
        && state.partialData(name).filter(it -> it.mounts().contains(target.mount())).isEmpty()
        && new BindSourceUploads(context).exists(shared);
  }

  private void check(
      StackName name, SavedPart saved, DataLocation target, List<BlockVolumeGroup> volumes) {
    Optional<StackName> other =
        data.users(target).stream()
            .filter(user -> !user.equals(name))
            .filter(user -> state.stacks().get(user) instanceof DesiredStack.Running)
            .findFirst();
    if (other.isPresent()) {
      throw ApiException.conflict(
          "stack %s also uses %s".formatted(other.get(), target.description()),
          "stop that stack first, or restore a copy under another name");
    }

    if (target instanceof DataLocation.Block(var volume)
        && volumes.stream()
            .anyMatch(
                group -> group.limitBytes().getOrDefault(volume, Long.MAX_VALUE) < saved.bytes())) {
      throw ApiException.unprocessable(
          "%s has %s, which exceeds the limit of volume %s"
              .formatted(saved.part().name(), ByteSizes.format(saved.bytes()), volume),
          "delete the volume with pcctl volume rm, so that the restore can choose its kind");
    }
  }

  /** Returns the targets that may have data already. */
  List<BackupPart> existing(Restoration restoration) {
    SortedMap<NodeName, DockerVolumes> reported =
        context.dockerVolumes(context.lastPass().input(), false);
    return restoration.parts().stream()
        .map(part ->
            new BackupPart(
                part.target().mount(),
                part.target().location(),
                // A dump is loaded into an empty directory.
                part.saved().part().dump().isPresent() ? List.of() : part.target().excludes(),
                Optional.empty()))
        .filter(part ->
            switch (part.location().orElseThrow()) {
              case DataLocation.Block(var name) -> state.ledger().blocks().volume(name).isPresent();
              case DataLocation.Local(String name, NodeName node) ->
                  Stream.ofNullable(reported.get(node))
                      .allMatch(
                          found -> found.volumes().stream().anyMatch(it -> it.name().equals(name)));
              case DataLocation.Shared shared ->
                  !new BindSourceUploads(context).isAbsent(shared.path());
            })
        .toList();
  }

  boolean isDeployed() {
    return current.isPresent();
  }

  BackupProgress restore(BackupAction.Restore action, Restoration restoration) {
    return switch (action.stage()) {
      case CHECK -> {
        restoration.parts().stream()
            .collect(
                Collectors.groupingBy(
                    part ->
                        part.target().location().orElseThrow() instanceof DataLocation.Local local
                            ? local.node()
                            : repository.node(),
                    TreeMap::new,
                    Collectors.toList()))
            .forEach((node, parts) -> {
              Optional<DataLocation> mount =
                  parts.stream()
                      .flatMap(part -> part.target().location().stream())
                      .filter(DataLocation.Shared.class::isInstance)
                      .findFirst();
              var job = new BackupJob.CheckRestore(parts, stack.isPresent() && !action.replaces());
              add(job, mount, node, false);
            });
        yield progress(false, List.of());
      }
      case KEEP -> prepare(restoration, action.keeps());
      case WRITE -> {
        awaitUnused(restoration.parts().stream().map(BackupJob.RestorePart::target).toList());
        // Only a block volume is fenced, so no other job may continue elsewhere.
        restoration
            .parts()
            .forEach(part -> add(part, part.target().location(), nodeOf(part.target()), false));
        yield progress(true, restoration.volumes());
      }
    };
  }

  /** Saves the files as they are, because a broken database gives no dump. */
  private void keep(Restoration restoration) {
    Map<Optional<DataLocation>, BackupPart> parts = new LinkedHashMap<>();
    Stream.concat(
            current.stream().flatMap(_ -> covered(false).parts().stream()),
            existing(restoration).stream())
        .filter(part ->
            !(part.location().orElse(null) instanceof DataLocation.Local local)
                || state.spec().nodes().containsKey(local.node()))
        .forEach(part -> parts.merge(part.location(), part, BackupPart::union));
    save(List.copyOf(parts.values()), BackupAction.Reason.RESTORE, true);
  }

  /** The planner enlarges a volume before its check, while a failure still leaves the old data. */
  private BackupProgress prepare(Restoration restoration, boolean keeps) {
    if (keeps) {
      keep(restoration);
    }
    var blocks = state.ledger().blocks();
    for (BackupJob.RestorePart part : restoration.parts()) {
      if (part.target().location().orElseThrow() instanceof DataLocation.Block(var volume)
          && blocks.volumes().containsKey(volume)) {
        add(
            new BackupJob.CheckRestore(List.of(part), false),
            part.target().location(),
            repository.node(),
            false);
      }
    }
    Stream<BlockVolumeGroup> left =
        restoration.volumes().stream()
            .filter(group -> group.volumes().stream().anyMatch(blocks.volumes()::containsKey));
    return progress(true, Stream.concat(currentVolumes().stream(), left).toList());
  }
}
