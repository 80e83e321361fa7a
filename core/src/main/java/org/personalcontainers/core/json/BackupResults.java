package org.personalcontainers.core.json;

import java.util.List;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.BackupJob;
import org.personalcontainers.core.operation.BackupResult;
import org.personalcontainers.core.operation.EncodedJobResult;
import org.personalcontainers.core.operation.SavedPart;

/** Selects from the results of a backup operation's jobs. */
public final class BackupResults {

  private BackupResults() {}

  /** Returns the results of one type. A job that does not use the repository has an empty one. */
  public static <T extends BackupResult> List<T> of(List<EncodedJobResult> results, Class<T> type) {
    return results.stream()
        .filter(result -> !result.equals(EncodedJobResult.NONE))
        .map(JobResults.BACKUP::decode)
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  /**
   * Returns whether a manager can sign what a node has reported. A restore passes the path to
   * restic as an argument, on any node.
   */
  public static boolean fits(EncodedJobResult result, BackgroundJob job) {
    List<BackupResult.Saved> saved =
        DecodeException.ifDecodable(() -> of(List.of(result), BackupResult.Saved.class))
            .orElse(List.of());
    return job instanceof BackgroundJob.Backup(BackupJob.SavePart save, _)
        ? saved.stream()
            .map(BackupResult.Saved::part)
            .anyMatch(it -> it.part().equals(save.part()) && it.path().startsWith("/"))
        : saved.isEmpty();
  }

  /** Returns the parts that a manifest lists. */
  public static List<SavedPart> savedParts(BackupJob.SaveManifest job) {
    return of(job.parts(), BackupResult.Saved.class).stream()
        .map(it -> it.part().inRun(job.run()))
        .toList();
  }
}
