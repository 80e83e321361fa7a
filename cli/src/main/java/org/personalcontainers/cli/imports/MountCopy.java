package org.personalcontainers.cli.imports;

import java.util.Optional;
import org.personalcontainers.core.api.workload.FileTransfers;
import org.personalcontainers.core.compose.database.DatabaseEngine;
import org.personalcontainers.core.json.DataUsage;

/**
 * The data of one volume or bind mount that an import copies.
 *
 * @param source as the file names it
 * @param target the path in the container
 * @param path on the Compose host
 * @param database present if the data moves as a dump
 */
record MountCopy(
    String source,
    SourceContainer container,
    String target,
    String path,
    SourceHost.Content content,
    Optional<DatabaseEngine> database) {
  /** Returns the mount as the API names it. */
  String mount() {
    return container.service() + ":" + target;
  }

  boolean isFile() {
    return content.type() == SourceHost.Type.FILE;
  }

  /** Loading a dump also writes a log. */
  DataUsage usage() {
    long log = database.isPresent() ? Math.min(content.bytes(), 1L << 30) : 0;
    return new DataUsage(content.files(), content.bytes() + log, 0);
  }

  FileTransfers.Space space() {
    return new FileTransfers.Space(usage().bytes(), content.files(), Optional.of(true));
  }
}
