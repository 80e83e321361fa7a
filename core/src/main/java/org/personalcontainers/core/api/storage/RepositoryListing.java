package org.personalcontainers.core.api.storage;

import java.util.List;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.operation.BackupId;
import org.personalcontainers.core.value.StoredDefault;

/**
 * The backups that the recovery key has signed, newest first.
 *
 * @param unverified the number of manifests that it has not signed
 */
public record RepositoryListing(
    List<BackupList.Item> backups,
    @StoredDefault("[]") List<ManifestFile> manifests,
    @StoredDefault("0") int unverified) {
  /**
   * Where the manifest of a backup is.
   *
   * @param snapshots several if someone has copied its tags; the hash tells which one is real
   */
  public record ManifestFile(BackupId id, ContentHash hash, List<String> snapshots) {}
}
