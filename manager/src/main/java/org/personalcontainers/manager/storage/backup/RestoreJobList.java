package org.personalcontainers.manager.storage.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.backup.BackupManifest;
import org.personalcontainers.core.compose.BlockVolumeGroup;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.yaml.NamedVolumes;
import org.personalcontainers.core.compose.yaml.VolumeMount;
import org.personalcontainers.core.json.DataUsage;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.operation.BackupId;
import org.personalcontainers.core.operation.BackupJob;
import org.personalcontainers.core.operation.BackupPart;
import org.personalcontainers.core.operation.BackupProgress;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.operation.SavedPart;
import org.personalcontainers.core.status.DockerVolumes;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.Attribution;
import org.personalcontainers.manager.workload.deploy.StackImport;
import org.personalcontainers.manager.workload.ownership.BindSourceUploads;
import org.personalcontainers.manager.workload.ownership.StackOwnership;
import org.personalcontainers.manager.workload.stack.BackupCoverage;
import org.personalcontainers.manager.workload.stack.StackData;
import org.personalcontainers.manager.workload.stack.StackRevision;

/** Chooses the jobs of one stage of a restore. */
final class RestoreJobList {
  private final ApiContext context;
  private final RepositoryClient repository;
  private final Optional<StackName> stack;
  private final ClusterState state;
  private final StackData data;
  private final BackupCoverage coverage;
  private final Optional<StackRevision> current;
  private final BackupJobList jobs;

  RestoreJobList(ApiContext context, RepositoryClient repository, Optional<StackName> stack) {
    this.context = context;
    this.repository = repository;
    this.stack = stack;
    this.jobs = new BackupJobList(context, repository, stack);
    this.state = jobs.data().state();
    this.data = jobs.data();
    this.coverage = new BackupCoverage(data);
    this.current = jobs.current();
  }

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

  BackupProgress restoreFile(BackupManifest manifest, BackupId backup, String path) {
    BackupBrowser.Place place = BackupBrowser.find(manifest, path);
    if (place.saved().part().dump().isPresent()) {
      throw ApiException.unprocessable(
          path + " is a dump",
          "restore the whole stack, or run: pcctl backup download " + backup + " " + path);
    }
    BackupPart target =
        target(place.saved().part(), stack.map(_ -> current.orElseThrow(jobs::removed)));
    if (place.path().isEmpty() && place.saved().attributes().isPresent()) {
      throw ApiException.unprocessable(
          path + " is a whole mount",
          "choose a file or a directory in it, or restore the whole stack");
    }
    var job = new BackupJob.RestorePath(place.saved(), target, place.path(), ".restored-" + backup);
    jobs.add(job, target.location(), jobs.nodeOf(target), false);
    return jobs.progress(false, jobs.currentVolumes());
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
    BackupService.unloadedDumps(manifest, id).forEach(jobs::addNote);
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
          jobs.addNote(target.mount() + " is read-only, and was left as it is");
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
              jobs.add(job, mount, node, false);
            });
        yield jobs.progress(false, List.of());
      }
      case KEEP -> prepare(restoration, action.keeps());
      case WRITE -> {
        jobs.awaitUnused(restoration.parts().stream().map(BackupJob.RestorePart::target).toList());
        // Only a block volume is fenced, so no other job may continue elsewhere.
        restoration
            .parts()
            .forEach(part ->
                jobs.add(part, part.target().location(), jobs.nodeOf(part.target()), false));
        yield jobs.progress(true, restoration.volumes());
      }
    };
  }

  /** Saves the files as they are, because a broken database gives no dump. */
  private void keep(Restoration restoration) {
    Map<Optional<DataLocation>, BackupPart> parts = new LinkedHashMap<>();
    Stream.concat(
            current.stream().flatMap(_ -> jobs.covered(false).parts().stream()),
            existing(restoration).stream())
        .filter(part ->
            !(part.location().orElse(null) instanceof DataLocation.Local local)
                || state.spec().nodes().containsKey(local.node()))
        .forEach(part -> parts.merge(part.location(), part, BackupPart::union));
    jobs.save(List.copyOf(parts.values()), BackupAction.Reason.RESTORE, true);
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
        jobs.add(
            new BackupJob.CheckRestore(List.of(part), false),
            part.target().location(),
            repository.node(),
            false);
      }
    }
    Stream<BlockVolumeGroup> left =
        restoration.volumes().stream()
            .filter(group -> group.volumes().stream().anyMatch(blocks.volumes()::containsKey));
    return jobs.progress(true, Stream.concat(jobs.currentVolumes().stream(), left).toList());
  }
}
