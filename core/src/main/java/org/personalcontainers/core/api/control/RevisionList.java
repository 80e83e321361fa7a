package org.personalcontainers.core.api.control;

import java.time.Instant;
import java.util.List;

/** The retained revisions of the cluster spec, newest first. */
public record RevisionList(List<Entry> revisions) {
  public RevisionList {
    revisions = List.copyOf(revisions);
  }

  /**
   * The metadata of one revision.
   *
   * @param at the time on the manager that accepted it
   * @param reason the command that created it, or the user's message
   */
  public record Entry(long revision, Instant at, String by, String reason) {}

  /** A complete revision. It is also stored in this format. */
  public record Revision(Entry entry, String yaml, String diff) {}

  /**
   * A rollback request.
   *
   * @param to the revision to restore
   * @param revision the current revision, as last read by the client
   */
  public record RollbackTarget(long to, long revision) {}
}
