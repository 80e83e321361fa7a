package org.personalcontainers.core.operation;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.BlockVolumeGroup;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StoredDefault;

/**
 * The jobs of a backup operation, which run in order. The results are recorded, because a node can
 * fail after its job.
 *
 * @param stopsStack whether the stack is stopped until the operation ends
 * @param volumes the block volumes that must be attached, also while the stack is stopped
 * @param error why the next job failed
 * @param notes what the result must mention
 */
public record BackupProgress(
    Instant startedAt,
    boolean stopsStack,
    List<BlockVolumeGroup> volumes,
    List<Assignment> jobs,
    List<EncodedJobResult> results,
    Optional<String> error,
    @StoredDefault("[]") List<String> notes) {
  public BackupProgress {
    volumes = List.copyOf(volumes);
    jobs = List.copyOf(jobs);
    results = List.copyOf(results);
  }

  /**
   * A job and where it runs.
   *
   * @param location the data that it needs; a block or local volume determines the node
   * @param movable whether another node takes over if this one is lost
   */
  public record Assignment(
      BackgroundJob job, Optional<DataLocation> location, NodeName node, boolean movable) {}

  /** Returns empty when all jobs have succeeded, or one has failed. */
  public Optional<Assignment> next() {
    return jobs.stream().skip(results.size()).findFirst().filter(_ -> error.isEmpty());
  }

  public <T extends BackupJob> List<T> jobs(Class<T> type) {
    return jobs.stream()
        .flatMap(it ->
            it.job() instanceof BackgroundJob.Backup(BackupJob job, _) && type.isInstance(job)
                ? Stream.of(type.cast(job))
                : Stream.empty())
        .toList();
  }

  /** Returns a phrase such as "saved db.sql" for each part that is complete. */
  public List<String> finishedParts() {
    return jobs.stream()
        .limit(results.size())
        .flatMap(it ->
            switch (it.job()) {
              case BackgroundJob.Backup(BackupJob.SavePart job, _) ->
                  Stream.of("saved " + job.part().name());
              case BackgroundJob.Backup(BackupJob.RestorePart job, _) ->
                  Stream.of("restored " + job.saved().part().name());
              case BackgroundJob.Backup(BackupJob.TestPart job, _) ->
                  Stream.of("verified " + job.saved().part().name());
              default -> Stream.<String>empty();
            })
        .toList();
  }

  public BackupProgress with(JobStatus outcome) {
    List<EncodedJobResult> all = new ArrayList<>(results);
    if (outcome instanceof JobStatus.Succeeded(EncodedJobResult result)) {
      all.add(result);
    }
    Optional<String> failure =
        outcome instanceof JobStatus.Failed(String message)
            ? Optional.of(message)
            : Optional.empty();
    return new BackupProgress(startedAt, stopsStack, volumes, jobs, all, failure, notes);
  }
}
