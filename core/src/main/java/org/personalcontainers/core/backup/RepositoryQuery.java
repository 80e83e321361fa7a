package org.personalcontainers.core.backup;

/**
 * A request to an agent to read the repository.
 *
 * @param snapshot empty if the request is about the whole repository
 */
public record RepositoryQuery(RepositoryAccess access, String snapshot, String path) {
  public RepositoryQuery {
    if (!snapshot.matches("[0-9a-f]*") || !path.startsWith("/")) {
      throw new IllegalArgumentException("invalid snapshot or path");
    }
  }

  public RepositoryQuery(RepositoryAccess access) {
    this(access, "", "/");
  }

  /**
   * What a node finds at the repository's location.
   *
   * @param id the repository's ID, if it is ready
   */
  public record Found(State state, String id) {}

  /** Adds a second password to the repository, or removes it. */
  public record PasswordChange(RepositoryAccess access, String other, boolean adds) {
    @Override
    public String toString() {
      return "PasswordChange[" + access + "]";
    }
  }

  /** Whether restic can open the repository. */
  public enum State {
    READY,
    NO_REPOSITORY,
    /** A repository in a directory can be created only if the directory exists. */
    NO_DIRECTORY,
    WRONG_PASSWORD
  }
}
