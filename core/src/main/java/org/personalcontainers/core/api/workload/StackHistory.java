package org.personalcontainers.core.api.workload;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.value.SortedCopies;

/** The stored revisions of a stack, newest first. */
public record StackHistory(List<Revision> revisions) {
  public StackHistory {
    revisions = List.copyOf(revisions);
  }

  /**
   * One revision.
   *
   * @param cause why it was deployed, such as "deploy", "scale web=3" or "rollback to 2"
   * @param images the image of each service
   * @param rollbackReason why it was rolled back, if known
   */
  public record Revision(
      int number,
      Instant at,
      String by,
      String cause,
      String file,
      SortedMap<ServiceName, String> images,
      Status status,
      Optional<String> rollbackReason) {
    public Revision {
      images = SortedCopies.copy(images);
    }
  }

  /** The status of a revision. */
  public enum Status {
    /** The services run this revision. */
    RUNNING,
    /** It is being deployed. */
    STARTING,
    /** It is the current revision, but some of its containers fail to start. */
    FAILED,
    /** The stack is stopped, and will run this revision when it is started. */
    STOPPED,
    /** It is the current revision, but no swarm manager has reported its state. */
    UNKNOWN,
    /** It failed, and an earlier revision was restored. */
    ROLLED_BACK,
    /** Another revision replaced it. */
    SUPERSEDED
  }
}
