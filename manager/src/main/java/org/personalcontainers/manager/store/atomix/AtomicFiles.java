package org.personalcontainers.manager.store.atomix;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.personalcontainers.transport.disk.DurableFile;
import org.personalcontainers.transport.disk.FileStorage;

/** Writes files atomically and durably, readable only by their owner. */
final class AtomicFiles {
  private static final String TEMPORARY_SUFFIX = ".new";
  private static final FileAttribute<Set<PosixFilePermission>> OWNER_ONLY =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

  private AtomicFiles() {}

  static Path createDirectory(Path path) throws IOException {
    return Files.createDirectories(path, OWNER_ONLY);
  }

  static void write(Path file, byte[] content) throws IOException {
    new DurableFile(file).write(content);
  }

  /** Makes renames and deletions in the directory durable. */
  static void sync(Path directory) throws IOException {
    FileStorage.local().syncDirectory(directory);
  }

  /** Returns the path to which a file is written before it is renamed. */
  static Path temporaryPath(Path file) {
    return file.resolveSibling(file.getFileName() + TEMPORARY_SUFFIX);
  }

  static boolean isTemporary(Path file) {
    return file.toString().endsWith(TEMPORARY_SUFFIX);
  }
}
