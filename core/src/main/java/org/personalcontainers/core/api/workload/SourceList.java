package org.personalcontainers.core.api.workload;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.SharedResource;
import org.personalcontainers.core.value.GitUrl;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.SourceName;

/** The Git repositories that the cluster follows. */
public record SourceList(List<Source> sources) {
  public SourceList {
    sources = List.copyOf(sources);
  }

  /**
   * One repository.
   *
   * @param publicKey the SSH key that the repository must accept
   * @param syncing whether a requested poll has not finished
   */
  public record Source(
      SourceName name,
      Settings settings,
      Optional<String> publicKey,
      boolean syncing,
      Status status) {}

  /**
   * What a source follows, and what its stacks can do.
   *
   * @param branch empty for the repository's default branch
   * @param path the directory that has a directory for each stack; empty for the root
   * @param admin whether it has an admin's rights instead of a deployer's
   * @param allowed what its stacks can use in addition
   */
  public record Settings(
      GitUrl url,
      Optional<String> branch,
      Optional<String> path,
      boolean admin,
      List<SharedResource> allowed) {
    public Settings {
      allowed = List.copyOf(allowed);
    }
  }

  /**
   * Adds a source, or replaces its settings. With the same URL, it keeps an omitted login and CA.
   *
   * @param ca the PEM certificate of a private CA
   */
  public record SetRequest(Settings settings, Optional<Login> login, Optional<String> ca) {}

  /** The user and the password or access token for HTTPS. */
  public record Login(String user, String password) {
    @Override
    public String toString() {
      return "Login[" + user + "]";
    }
  }

  /**
   * Asks for a poll.
   *
   * @param force accepts a rewritten branch, and deploys stacks again that were rolled back or
   *     restored
   */
  public record SyncRequest(boolean force) {}

  /**
   * The result of the last poll.
   *
   * @param commit the last commit that was read
   * @param stacks by the name of their directory
   */
  public record Status(
      Optional<String> commit, Optional<Problem> problem, SortedMap<String, Stack> stacks) {
    public Status {
      stacks = SortedCopies.copy(stacks);
    }
  }

  public record Problem(String message, String remedy) {}

  /**
   * One directory.
   *
   * @param commit the commit that caused this state
   * @param attempt the last deployment, which is not repeated while the files stay the same
   */
  public record Stack(
      State state, String commit, Optional<Problem> problem, Optional<Attempt> attempt) {
    public static Stack of(State state, String commit) {
      return new Stack(state, commit, Optional.empty(), Optional.empty());
    }

    public Stack with(State next, String message, String remedy) {
      return new Stack(next, commit, Optional.of(new Problem(message, remedy)), attempt);
    }
  }

  public record Attempt(ContentHash files, int revision) {}

  public enum State {
    /** The next poll deploys it. */
    WAITING,
    /** Its backup or its health check is running. */
    DEPLOYING,
    DEPLOYED,
    /** It gets the change after it is started. */
    STOPPED,
    /** It was not deployed. */
    REJECTED,
    /** It was deployed, and is unhealthy. */
    FAILED,
    ROLLED_BACK,
    /** Its directory is gone. */
    MISSING,
    /** A stack with this name exists, and is not from this source. */
    CONFLICT,
    DETACHED;

    /** Returns whether only the source can change the stack. */
    public boolean isAttached() {
      return this != CONFLICT && this != DETACHED;
    }
  }

  /** Abbreviates a commit for people. */
  public static String shortCommit(String commit) {
    return commit.substring(0, Math.min(commit.length(), 10));
  }
}
