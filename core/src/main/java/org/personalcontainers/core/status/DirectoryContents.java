package org.personalcontainers.core.status;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A summary of one node's directory of a local volume.
 *
 * @param complete false if counting ran out of time, so that the numbers are lower bounds
 * @param users the services and other containers that have it mounted
 */
public record DirectoryContents(
    long files, long bytes, Optional<Instant> lastChange, boolean complete, List<String> users) {
  public DirectoryContents {
    users = List.copyOf(users);
  }

  public boolean mayHaveFiles() {
    return files > 0 || !complete;
  }
}
