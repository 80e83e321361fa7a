package org.personalcontainers.core.backup;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.personalcontainers.core.operation.BackupJob;
import org.personalcontainers.core.operation.BackupPart;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.RepositoryUrl;
import org.personalcontainers.core.value.SortedCopies;

/**
 * What restic needs to use the repository.
 *
 * @param environment the credentials of the backend; see {@link #isCredential}
 * @param host restic's host name for all snapshots of this cluster, and of clusters restored from
 *     it
 * @param key the recovery key on a manager node; a worker gets at most the key of one dump
 */
public record RepositoryAccess(
    RepositoryUrl repository,
    String password,
    SortedMap<String, String> environment,
    String host,
    Optional<BackupKey> key) {
  /** The private key for SFTP. */
  public static final String SSH_KEY = "SSH_KEY";

  /** These values are the content of a file, of which restic gets the path. */
  public static final Set<String> FILES =
      Set.of(
          SSH_KEY,
          "RESTIC_CACERT",
          "RESTIC_TLS_CLIENT_CERT",
          "GOOGLE_APPLICATION_CREDENTIALS",
          "RCLONE_CONFIG");

  public RepositoryAccess {
    environment = SortedCopies.copy(environment);
    for (String name : environment.keySet()) {
      if (!isCredential(name)) {
        throw new InvalidValueException(
            InvalidValueException.quoted(name) + " is not a variable of a restic backend",
            "see docs/guides/backups.md");
      }
    }
  }

  public RepositoryAccess withKey(Optional<BackupKey> other) {
    return new RepositoryAccess(repository, password, environment, host, other);
  }

  public RepositoryAccess withPassword(String other) {
    return new RepositoryAccess(repository, other, environment, host, key);
  }

  /** Returns what a job may have on its node. */
  public RepositoryAccess forJob(BackupJob job, boolean isManager) {
    return withKey(
        switch (job) {
          case BackupJob.SaveManifest _, BackupJob.Forget _ -> key.filter(_ -> isManager);
          case BackupJob.SavePart save -> keyOf(Optional.of(save.run()), save.part());
          case BackupJob.RestorePart restore ->
              keyOf(restore.saved().run(), restore.saved().part());
          case BackupJob.TestPart test -> keyOf(test.saved().run(), test.saved().part());
          case BackupJob.CheckRestore _, BackupJob.RestorePath _ -> Optional.empty();
        });
  }

  private Optional<BackupKey> keyOf(Optional<String> run, BackupPart part) {
    return run.filter(_ -> part.dump().isPresent())
        .flatMap(tag -> key.map(it -> it.forDump(tag, part.name())));
  }

  public BackupKey requireKey() throws IOException {
    return key.orElseThrow(() ->
        new IOException(
            "the node has no recovery key; to create one, run: pcctl backup init " + repository));
  }

  public static boolean isCredential(String name) {
    return FILES.contains(name)
        || name.matches("(AWS|B2|AZURE|GOOGLE|OS|ST|RCLONE|RESTIC_REST)_[A-Z0-9_]+");
  }

  @Override
  public String toString() {
    return "RepositoryAccess[" + repository + "]";
  }
}
