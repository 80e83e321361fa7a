package org.personalcontainers.core.api.workload;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The entries of a directory in a backup or in a mount. A file is listed as its only entry.
 *
 * @param truncated whether the directory has more entries
 */
public record FileListing(List<Entry> entries, boolean truncated) {
  public static final int MAX_ENTRIES = 2_000;

  public FileListing {
    entries = List.copyOf(entries);
  }

  /**
   * A file or a directory.
   *
   * @param path such as {@code web:/data/app.ini}, {@code db.sql} or {@code /opt/docker/media}
   * @param bytes empty for a dump
   */
  public record Entry(String path, Type type, Optional<Long> bytes, Optional<Instant> modified) {}

  /** Links, FIFOs, sockets and devices are OTHER. */
  public enum Type {
    FILE,
    DIRECTORY,
    OTHER
  }
}
