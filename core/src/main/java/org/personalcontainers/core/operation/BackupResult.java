package org.personalcontainers.core.operation;

/** The result of a {@link BackupJob}. */
public sealed interface BackupResult {
  /** The job has nothing to report. */
  record Done() implements BackupResult {}

  record Saved(SavedPart part) implements BackupResult {}

  /** The manifest is stored. */
  record Completed(BackupId id) implements BackupResult {}

  /** A file or a directory is restored under this name. */
  record Placed(String path) implements BackupResult {}

  /** The test has passed. It is sampled if it has restored only some of the data. */
  record Tested(boolean sampled) implements BackupResult {}

  record Pruned(int snapshots) implements BackupResult {}
}
