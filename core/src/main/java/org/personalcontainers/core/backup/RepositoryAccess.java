package org.personalcontainers.core.backup;

import java.util.Set;
import java.util.SortedMap;
import org.personalcontainers.core.spec.InvalidValueException;
import org.personalcontainers.core.spec.RepositoryUrl;
import org.personalcontainers.core.spec.SortedCopies;

/**
 * What restic needs to use the repository.
 *
 * @param environment the credentials of the backend; see {@link #isCredential}
 * @param host restic's host name for all snapshots of this cluster, and of clusters restored from
 *     it
 */
public record RepositoryAccess(
    RepositoryUrl repository, String password, SortedMap<String, String> environment, String host) {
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

  public static boolean isCredential(String name) {
    return FILES.contains(name)
        || name.matches("(AWS|B2|AZURE|GOOGLE|OS|ST|RCLONE|RESTIC_REST)_[A-Z0-9_]+");
  }

  @Override
  public String toString() {
    return "RepositoryAccess[" + repository + "]";
  }
}
