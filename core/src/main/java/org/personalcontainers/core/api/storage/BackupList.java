package org.personalcontainers.core.api.storage;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.operation.BackupId;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.StoredDefault;

/**
 * The complete backups in the repository, newest first.
 *
 * @param unverified the number of further ones that the cluster's recovery key has not signed
 */
public record BackupList(List<Item> backups, @StoredDefault("0") int unverified) {
  public BackupList {
    backups = List.copyOf(backups);
  }

  /**
   * One backup.
   *
   * @param cluster the ID of the cluster that made it, or of the original of a restored cluster
   * @param stack empty for the cluster's configuration and the shared files of no stack
   */
  public record Item(
      BackupId id,
      String cluster,
      Optional<StackName> stack,
      Instant time,
      BackupAction.Reason reason,
      Optional<Integer> revision,
      long bytes) {}
}
