package org.personalcontainers.core.operation;

import java.util.Optional;
import org.personalcontainers.core.value.StackName;

/** What an operation does with the backup repository. */
public sealed interface BackupAction {
  /** Returns empty for the cluster's configuration and the shared files of no stack. */
  Optional<StackName> stack();

  /** Returns an imperative phrase. */
  default String description() {
    String target = describe(stack());
    return switch (this) {
      case BackUp it ->
          "back up " + target + (it.deploys().isPresent() ? ", and then update it" : "");
      case Restore it -> "restore " + target + " from backup " + it.backup();
      case RestoreFile it -> "restore " + it.path() + " from backup " + it.backup();
      case TestRestore _ -> "test the restore of " + target;
      case Prune _ -> "delete old backups";
    };
  }

  static String describe(Optional<StackName> stack) {
    return stack
        .map(name -> "stack " + name)
        .orElse("the cluster's configuration and shared files");
  }

  /** Why a backup was made. */
  enum Reason {
    SCHEDULE,
    MANUAL,
    UPDATE,
    /** The raw files that a restore replaced. They may be broken, so they are never the default. */
    RESTORE
  }

  /**
   * Makes a backup.
   *
   * @param deploys the stored revision that is deployed if the backup succeeds
   */
  record BackUp(Optional<StackName> stack, Reason reason, Optional<Integer> deploys)
      implements BackupAction {}

  /**
   * Replaces a stack's revision and data, or adds shared files.
   *
   * @param replaces whether the stack or its data exists, so that an approval is needed
   * @param keeps whether the existing data is backed up first
   * @param starts whether the stack is started at the end
   */
  record Restore(
      Optional<StackName> stack,
      BackupId backup,
      boolean replaces,
      boolean keeps,
      boolean starts,
      Stage stage)
      implements BackupAction {
    /** The stages, in order. Only the last one changes data. */
    public enum Stage {
      CHECK,
      /** Stops the stack, saves its files if they are kept, and enlarges its volumes. */
      KEEP,
      WRITE
    }

    public Restore next() {
      return new Restore(
          stack,
          backup,
          replaces,
          keeps,
          starts,
          stage == Stage.CHECK && replaces ? Stage.KEEP : Stage.WRITE);
    }
  }

  /** Restores a file or a directory without overwriting anything. */
  record RestoreFile(Optional<StackName> stack, BackupId backup, String path)
      implements BackupAction {}

  /** Restores the last backup into scratch space. */
  record TestRestore(Optional<StackName> stack) implements BackupAction {}

  /** Applies the retention. */
  record Prune() implements BackupAction {
    @Override
    public Optional<StackName> stack() {
      return Optional.empty();
    }
  }
}
