package org.personalcontainers.core.api.storage;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.value.RepositoryUrl;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.TimeZoneName;

/** The requests and responses for setting up backups and restoring them. */
public final class BackupMessages {
  private BackupMessages() {}

  /**
   * A repository and its credentials. The cluster can always show them again.
   *
   * @param password if it is absent, the cluster keeps its password or generates one
   * @param environment restic's variables for the backend, and SSH_KEY for SFTP. A variable that
   *     names a file in restic has the file's content
   * @param recoveryKey if it is absent, the cluster keeps its key or generates one
   */
  public record Credentials(
      RepositoryUrl repository,
      Optional<String> password,
      SortedMap<String, String> environment,
      Optional<String> recoveryKey) {
    @Override
    public String toString() {
      return "Credentials[" + repository + "]";
    }
  }

  /** Sets up backups. The time zone applies to a new schedule. */
  public record Setup(Credentials credentials, boolean appendOnly, TimeZoneName timeZone) {}

  /**
   * Selects stacks.
   *
   * @param stacks empty for all stacks and the cluster's configuration and shared files
   */
  public record Selection(List<StackName> stacks) {}

  /**
   * Restores a stack or a file.
   *
   * @param name restores an isolated copy of the stack under this name
   * @param path restores only this file or directory, without overwriting anything
   */
  public record Restore(Optional<StackName> name, Optional<String> path) {}

  /**
   * Restores everything into a new cluster.
   *
   * @param cluster needed if the repository has the backups of several clusters
   * @param before ignores the backups after this time
   * @param keepConfiguration leaves cluster.yml as it is
   */
  public record RestoreCluster(
      Credentials credentials,
      Optional<String> cluster,
      Optional<Instant> before,
      boolean keepConfiguration) {}

  /**
   * The operations of a restore, and the backups that they use.
   *
   * @param replaces whether existing data is replaced, which needs an approval
   */
  public record Started(
      List<OperationList.Item> operations,
      List<BackupList.Item> backups,
      boolean replaces,
      List<String> warnings) {}
}
