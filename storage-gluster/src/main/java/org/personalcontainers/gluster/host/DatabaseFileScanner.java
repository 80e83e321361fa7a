package org.personalcontainers.gluster.host;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Looks for SQLite files and PostgreSQL data directories in the top levels of a brick. */
final class DatabaseFileScanner {
  private static final int MAX_ENTRIES = 5_000;
  private static final int MAX_ENTRIES_PER_DIRECTORY = 200;
  private static final int MAX_RESULTS = 3;
  private static final Pattern SQLITE_NAME = Pattern.compile("\\.(db3?|sqlite3?)$");
  private static final Pattern BACKUP_NAME = Pattern.compile("(?i)backup");
  private static final byte[] SQLITE_HEADER =
      "SQLite format 3\0".getBytes(StandardCharsets.US_ASCII);

  private DatabaseFileScanner() {}

  /** Returns the first results, relative to the brick. Skips backups and does not follow links. */
  static List<Path> scan(Path brick) {
    List<Path> found = new ArrayList<>();
    Queue<Path> directories = new ArrayDeque<>(List.of(brick));
    int visited = 0;
    while (!directories.isEmpty() && visited < MAX_ENTRIES && found.size() < MAX_RESULTS) {
      for (Path entry : list(directories.remove())) {
        visited++;
        String name = entry.getFileName().toString();
        if (name.startsWith(BrickProbe.METADATA) || BACKUP_NAME.matcher(name).find()) {
          continue;
        }
        boolean isDirectory = Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS);
        if (isDirectory ? isPostgres(entry) : isSqlite(entry, name)) {
          found.add(brick.relativize(entry));
        } else if (isDirectory) {
          directories.add(entry);
        }
      }
    }
    return found.stream().sorted().limit(MAX_RESULTS).toList();
  }

  private static List<Path> list(Path directory) {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.limit(MAX_ENTRIES_PER_DIRECTORY).toList();
    } catch (IOException | UncheckedIOException e) {
      return List.of();
    }
  }

  private static boolean isPostgres(Path directory) {
    return Files.exists(directory.resolve("PG_VERSION"), LinkOption.NOFOLLOW_LINKS);
  }

  private static boolean isSqlite(Path file, String name) {
    if (!SQLITE_NAME.matcher(name).find()
        || !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      return false;
    }
    try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
      return Arrays.equals(SQLITE_HEADER, in.readNBytes(SQLITE_HEADER.length));
    } catch (IOException e) {
      return false;
    }
  }
}
