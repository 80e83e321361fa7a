package org.personalcontainers.core.status;

import java.util.Optional;

/**
 * The space that a directory uses, and that is left on its disk.
 *
 * @param usedBytes a lower bound if the measurement ran out of time; 0 if the directory is missing
 * @param exists empty if an earlier version has measured it
 */
public record DirectorySpace(long usedBytes, long freeBytes, Optional<Boolean> exists) {
  public DirectorySpace(long usedBytes, long freeBytes) {
    this(usedBytes, freeBytes, Optional.empty());
  }

  /** Returns why a copy of this directory does not fit into the target, if it does not. */
  public Optional<String> shortage(DirectorySpace target) {
    // Gluster keeps a reserve, and stores metadata for each file.
    long needed = usedBytes + usedBytes / 20;
    return needed <= target.freeBytes
        ? Optional.empty()
        : Optional.of(
            "it needs at least %d MiB, but %d MiB are free"
                .formatted(Math.ceilDiv(needed, 1 << 20), target.freeBytes >> 20));
  }
}
