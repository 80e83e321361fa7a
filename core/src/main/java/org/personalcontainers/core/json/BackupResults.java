package org.personalcontainers.core.json;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.BackupJob;
import org.personalcontainers.core.operation.BackupResult;
import org.personalcontainers.core.operation.SavedPart;

/** Converts the results of backup jobs to and from the text in a job's status. */
public final class BackupResults {
  private static final JsonCodec<BackupResult> CODEC = JsonCodec.stored(BackupResult.class);

  private BackupResults() {}

  public static String encode(BackupResult result) {
    return new String(CODEC.write(result), StandardCharsets.UTF_8);
  }

  /** Returns the results of one type. A job that does not use the repository has an empty one. */
  public static <T extends BackupResult> List<T> of(List<String> results, Class<T> type) {
    return results.stream()
        .filter(text -> !text.isEmpty())
        .map(text -> CODEC.read(text.getBytes(StandardCharsets.UTF_8)))
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  /**
   * Returns whether a manager can sign what a node has reported. A restore passes the path to
   * restic as an argument, on any node.
   */
  public static boolean fits(String result, BackgroundJob job) {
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
