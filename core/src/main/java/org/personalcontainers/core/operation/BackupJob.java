package org.personalcontainers.core.operation;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.spec.BackupSpec;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.StoredDefault;
import org.personalcontainers.core.value.TimeZoneName;

/**
 * A background job that runs restic. It gets the credentials as the payload of its step, and ends
 * with a {@link BackupResult}.
 */
public sealed interface BackupJob {
  default String description() {
    return switch (this) {
      case SavePart job -> "back up " + job.part().name();
      case SaveManifest _ -> "complete the backup";
      case CheckRestore _ -> "check the backup and the free space";
      case RestorePart job -> "restore " + job.target().name();
      case RestorePath job -> "restore " + job.target().name() + job.path();
      case TestPart job -> "restore and verify " + job.saved().part().name();
      case Forget _ -> "delete old backups";
    };
  }

  /**
   * Stores one part.
   *
   * @param run the tag of all snapshots of this backup
   * @param live whether a container of the stack uses the files
   * @param optional whether the location can be missing
   * @param first whether the stack has no backup yet, so that it is worth counting the files
   */
  record SavePart(
      String run,
      Optional<StackName> stack,
      BackupPart part,
      boolean live,
      boolean optional,
      @StoredDefault("false") boolean first)
      implements BackupJob {}

  /**
   * Stores the manifest, which makes the backup complete. It runs on a manager node, and gets the
   * documents from that manager.
   *
   * @param images the images that run, with their digests
   * @param parts the results of the earlier jobs
   */
  record SaveManifest(
      String run,
      Optional<StackName> stack,
      BackupAction.Reason reason,
      Optional<Integer> revision,
      SortedMap<ServiceName, String> images,
      List<EncodedJobResult> parts)
      implements BackupJob {
    public SaveManifest withParts(List<EncodedJobResult> results) {
      return new SaveManifest(run, stack, reason, revision, images, results);
    }
  }

  /**
   * Fails unless the parts are in the repository, and fit into their targets on this node.
   *
   * @param isNew whether the targets must have no files
   */
  record CheckRestore(List<RestorePart> parts, boolean isNew) implements BackupJob {}

  /**
   * Makes the target equal to the saved part.
   *
   * @param deletes whether files that are not in the backup are deleted
   * @param imageBytes the size that the target needs if it is a block volume, and otherwise 0
   */
  record RestorePart(
      SavedPart saved, BackupPart target, boolean deletes, @StoredDefault("0") long imageBytes)
      implements BackupJob {}

  /**
   * Restores a file or a directory. If it exists, the restored one gets the suffix.
   *
   * @param path relative to the part, with a leading slash; empty if the part is a file
   */
  record RestorePath(SavedPart saved, BackupPart target, String path, String suffix)
      implements BackupJob {}

  /**
   * Restores a part into scratch space.
   *
   * @param round selects the sample
   */
  record TestPart(SavedPart saved, long round) implements BackupJob {}

  /**
   * Deletes the backups that are not kept, and the snapshots of incomplete ones.
   *
   * @param revisions the stored revisions, to which a stack can be rolled back
   * @param keepsData whether unused data stays, because a failed backup will use it
   */
  record Forget(
      BackupSpec.Retention keep,
      TimeZoneName zone,
      SortedMap<StackName, List<Integer>> revisions,
      @StoredDefault("false") boolean keepsData)
      implements BackupJob {}
}
