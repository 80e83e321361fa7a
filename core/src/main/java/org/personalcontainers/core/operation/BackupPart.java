package org.personalcontainers.core.operation;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.database.DatabaseEngine;

/**
 * A volume, a directory or a dump, which a backup stores as one restic snapshot.
 *
 * @param mount {@code SERVICE:/PATH} as in the compose file, or the mount point of a shared volume
 * @param location empty for a dump that is not restored into a volume
 * @param excludes paths relative to the location
 * @param dump present if a dump is stored instead of the files
 */
public record BackupPart(
    String mount, Optional<DataLocation> location, List<String> excludes, Optional<Dump> dump) {
  public BackupPart {
    excludes = List.copyOf(excludes);
  }

  /**
   * A dump that a service's container prints.
   *
   * @param engine empty if the dump cannot be loaded
   * @param command replaces the engine's own command
   */
  public record Dump(
      ServiceName service, Optional<DatabaseEngine> engine, Optional<String> command) {}

  /** Returns the name by which users select the part. */
  public String name() {
    return dump.map(it ->
            it.service()
                + (it.engine().orElse(DatabaseEngine.MONGODB) == DatabaseEngine.MONGODB
                    ? ".dump"
                    : ".sql"))
        .orElse(mount);
  }

  /** Returns empty for a shared volume. */
  public Optional<ServiceName> service() {
    return Optional.of(mount)
        .filter(name -> !name.startsWith("/"))
        .map(name -> new ServiceName(name.substring(0, name.indexOf(':'))));
  }

  /** Returns the path in the container. */
  public String target() {
    return mount.substring(mount.indexOf(':') + 1);
  }

  public BackupPart at(DataLocation other) {
    return new BackupPart(mount, Optional.of(other), excludes, dump);
  }

  /** Returns this part with all files that either part has. */
  public BackupPart union(BackupPart other) {
    return new BackupPart(
        mount, location, excludes.stream().filter(other.excludes::contains).toList(), dump);
  }
}
