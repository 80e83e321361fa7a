package org.personalcontainers.manager.control.reconciler;

import java.util.Optional;

/** The result of a commit or a quorum round. */
public sealed interface CommitResult {
  record Committed() implements CommitResult {}

  /**
   * The change was not committed and never will be.
   *
   * @param remedy present if the store rejects every retry until the operator acts
   */
  record Rejected(String reason, Optional<String> remedy) implements CommitResult {
    public Rejected(String reason) {
      this(reason, Optional.empty());
    }
  }

  /** The change may have been committed, or may still be. */
  record Unknown(String reason) implements CommitResult {}
}
