package org.personalcontainers.lab.sim.world;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.personalcontainers.core.api.storage.BackupList;
import org.personalcontainers.core.backup.BackupKey;
import org.personalcontainers.core.backup.BackupManifest;
import org.personalcontainers.core.json.BackupResults;
import org.personalcontainers.core.json.DataUsage;
import org.personalcontainers.core.json.JobResults;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.operation.BackupId;
import org.personalcontainers.core.operation.BackupJob;
import org.personalcontainers.core.operation.BackupPart;
import org.personalcontainers.core.operation.BackupResult;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.operation.SavedPart;

/** The backup repository. It also tracks which data a restore has begun to overwrite. */
public final class SimRepository {
  public static final BackupKey KEY = new BackupKey("aaaaa-bbbbb-ccccc-ddddd-eeeee-fffff");

  private final World world;
  private final List<BackupList.Item> backups = new ArrayList<>();
  private final Map<BackupId, byte[]> manifests = new HashMap<>();
  private final Set<DataLocation> partial = new HashSet<>();
  private final Set<String> partialSnapshots = new HashSet<>();
  private Function<BackupJob.SaveManifest, Optional<BackupManifest.Export>> exporter =
      _ -> Optional.empty();
  private boolean hasPartialBackup;
  private int snapshots;

  SimRepository(World world) {
    this.world = world;
  }

  /** Sets where a job gets the manager's part of the manifest. */
  public void setExporter(
      Function<BackupJob.SaveManifest, Optional<BackupManifest.Export>> source) {
    exporter = source;
  }

  /** Returns the backups, newest first. */
  public List<BackupList.Item> backups() {
    return List.copyOf(backups.reversed());
  }

  /** Returns the encrypted manifest. */
  public byte[] manifest(BackupId id) {
    return Objects.requireNonNull(manifests.get(id));
  }

  public boolean isPartial(DataLocation location) {
    return partial.contains(location);
  }

  /** Returns whether partial data was recorded as a backup that a restore would choose. */
  public boolean hasPartialBackup() {
    return hasPartialBackup;
  }

  void onStart(BackupJob job) {
    if (job instanceof BackupJob.RestorePart restore) {
      partial.add(restore.target().location().orElseThrow());
    }
  }

  JobStatus run(Machine machine, BackupJob job) {
    Optional<DataLocation> location =
        switch (job) {
          case BackupJob.SavePart save -> save.part().location();
          case BackupJob.RestorePart restore -> restore.target().location();
          default -> Optional.empty();
        };
    if (location.filter(it -> !StackFiles.reaches(machine, it)).isPresent()) {
      return new JobStatus.Failed("the files are not mounted");
    }
    return switch (job) {
      case BackupJob.SavePart save -> save(save.part(), location.orElseThrow());
      case BackupJob.SaveManifest manifest -> complete(manifest);
      case BackupJob.CheckRestore check -> check(check);
      case BackupJob.RestorePart restore -> restore(restore.saved(), location.orElseThrow());
      case BackupJob.RestorePath path -> succeeded(new BackupResult.Placed(path.path()));
      case BackupJob.TestPart _ -> succeeded(new BackupResult.Tested(false));
      case BackupJob.Forget _ -> succeeded(new BackupResult.Pruned(0));
    };
  }

  private static JobStatus succeeded(BackupResult result) {
    return new JobStatus.Succeeded(JobResults.BACKUP.encode(result));
  }

  private String nextSnapshot() {
    return "%08x".formatted(++snapshots);
  }

  private JobStatus save(BackupPart part, DataLocation location) {
    String snapshot = nextSnapshot();
    if (partial.contains(location)) {
      partialSnapshots.add(snapshot);
    }
    return succeeded(
        new BackupResult.Saved(
            new SavedPart(
                part,
                Optional.of(snapshot),
                Optional.empty(),
                "/",
                Optional.of(new SavedPart.Attributes(0, 0, 0)),
                1,
                world.stackFiles().size(location),
                List.of(),
                Optional.empty())));
  }

  private JobStatus complete(BackupJob.SaveManifest job) {
    BackupManifest.Export export = exporter.apply(job).orElse(null);
    if (export == null) {
      return new JobStatus.Failed("the manager does not respond");
    }
    List<SavedPart> parts = BackupResults.savedParts(job);
    hasPartialBackup |=
        job.reason() != BackupAction.Reason.RESTORE
            && parts.stream()
                .flatMap(part -> part.snapshots().stream())
                .anyMatch(partialSnapshots::contains);
    BackupId id = new BackupId(nextSnapshot());
    manifests.put(
        id,
        KEY.encrypt(
            JsonCodec.stored(BackupManifest.class)
                .write(
                    new BackupManifest(job.stack(), job.revision(), job.images(), parts, export)),
            snapshots));
    backups.add(
        new BackupList.Item(
            id,
            "cluster-1",
            job.stack(),
            Instant.ofEpochMilli(world.time()),
            job.reason(),
            job.revision(),
            0));
    return succeeded(new BackupResult.Completed(id));
  }

  private JobStatus check(BackupJob.CheckRestore job) {
    long missing = 0;
    for (BackupJob.RestorePart part : job.parts()) {
      if (part.target().location().orElseThrow() instanceof DataLocation.Block(var volume)) {
        missing +=
            DataUsage.missingBytes(
                part, world.blockImages().find(volume).map(image -> image.sizeBytes).orElse(0L));
      }
    }
    return missing == 0 || world.blockImages().hasSpace(missing)
        ? succeeded(new BackupResult.Done())
        : new JobStatus.Failed("too little space is free");
  }

  private JobStatus restore(SavedPart saved, DataLocation location) {
    world.stackFiles().write(location, saved.bytes());
    if (world.stackFiles().size(location) < saved.bytes()) {
      return new JobStatus.Failed("no space left on device");
    }
    partial.remove(location);
    return succeeded(new BackupResult.Done());
  }
}
