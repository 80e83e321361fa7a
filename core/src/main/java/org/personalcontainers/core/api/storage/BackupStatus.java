package org.personalcontainers.core.api.storage;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.spec.BackupSpec;
import org.personalcontainers.core.value.StackName;

/**
 * What the backups cover, and their last results.
 *
 * @param settings empty if backups are not set up
 * @param notCovered the data that no backup contains
 */
public record BackupStatus(
    Optional<BackupSpec> settings,
    Optional<Instant> nextBackup,
    List<Target> targets,
    List<NotCovered> notCovered) {
  /**
   * A stack, or the cluster's configuration and shared files.
   *
   * @param data the names of its mounts and dumps
   */
  public record Target(
      Optional<StackName> stack, List<String> data, Result backup, Result restoreTest) {}

  /** The last success, and a failure that came after it. */
  public record Result(Optional<Success> success, Optional<Failure> failure) {
    public static final Result NONE = new Result(Optional.empty(), Optional.empty());
  }

  /**
   * A backup, or a test of one.
   *
   * @param sampled whether the test restored only a part of the data
   */
  public record Success(
      Instant at, long seconds, long bytes, boolean sampled, List<String> warnings) {}

  /**
   * Why the last attempt failed.
   *
   * @param unreachable whether the repository could not be opened
   * @param attempts the number of failures in a row
   */
  public record Failure(Instant at, String message, boolean unreachable, int attempts) {}

  /** A mount or a volume that is not backed up. */
  public record NotCovered(Optional<StackName> stack, String name, String reason) {}
}
