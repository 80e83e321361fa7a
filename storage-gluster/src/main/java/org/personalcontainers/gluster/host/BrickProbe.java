package org.personalcontainers.gluster.host;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.personalcontainers.core.health.StorageHealth;
import org.personalcontainers.core.health.StorageHealth.BrickHealth;
import org.personalcontainers.core.health.StorageHealth.HealBacklog;
import org.personalcontainers.core.health.StorageHealth.SplitBrain;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.gluster.brick.BrickHandles;
import org.personalcontainers.gluster.heal.HealCounter;

/**
 * Reads the health of one brick from its directory. It never uses a mount, and runs a command only
 * to list files in split-brain. Not thread-safe.
 */
final class BrickProbe {
  /** The prefix of Gluster's own entries in the brick directory. */
  private static final String ROOT_HANDLE =
      BrickHandles.METADATA + "/00/00/00000000-0000-0000-0000-000000000001";

  /** Longer than the time between the probes of different nodes in one round. */
  private static final Duration ROOT_SETTLE_TIME = Duration.ofSeconds(5);

  private static final Duration DATABASE_SCAN_INTERVAL = Duration.ofHours(1);
  private static final int MAX_INDEX_ENTRIES = 100_000;
  private static final int INDEX_SAMPLE_SIZE = 200;

  private final Path directory;
  private final HealCounter heals;
  private final Runnable observe;

  private Optional<FileTime> rootChangeTime = Optional.empty();
  private long rootChangeSeenAt;
  private List<String> rootEntries = List.of();

  private int indexSize;
  private Set<String> indexSample = Set.of();
  private long progressAt;

  private Optional<Long> scannedAt = Optional.empty();
  private List<Path> databases = List.of();

  /**
   * Creates a probe.
   *
   * @param observe requests an observation, which counts the files in split-brain
   */
  BrickProbe(Path directory, HealCounter heals, Runnable observe) {
    this.directory = directory;
    this.heals = heals;
    this.observe = observe;
  }

  BrickHealth probe(GlusterVolume volume, Brick brick, long nanos) throws IOException {
    Optional<List<String>> entries = rootEntries(nanos);
    HealBacklog backlog = backlog(volume, nanos);
    // Gluster creates the root handle when the brick starts.
    String required = brick.isOnline() ? ROOT_HANDLE : BrickHandles.METADATA;
    return new BrickHealth(
        volume.name(),
        brick.path(),
        Files.notExists(directory.resolve(required), LinkOption.NOFOLLOW_LINKS),
        entries,
        backlog,
        backlog.files() == 0 ? SplitBrain.NONE : heals.splitBrain(volume.name()),
        databases(nanos));
  }

  private Optional<List<String>> rootEntries(long nanos) throws IOException {
    Optional<FileTime> changeTime =
        Optional.of((FileTime) Files.getAttribute(directory, "unix:ctime"));
    if (!changeTime.equals(rootChangeTime)) {
      TreeSet<String> names = new TreeSet<>();
      try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
        for (Path entry : entries) {
          String name = entry.getFileName().toString();
          if (!name.startsWith(BrickHandles.METADATA)
              && names.add(name)
              && names.size() > StorageHealth.MAX_ROOT_ENTRIES) {
            names.pollLast();
          }
        }
      }
      rootEntries = List.copyOf(names);
      rootChangeTime = changeTime;
      rootChangeSeenAt = nanos;
    }
    return nanos - rootChangeSeenAt < ROOT_SETTLE_TIME.toNanos()
        ? Optional.empty()
        : Optional.of(rootEntries);
  }

  private HealBacklog backlog(GlusterVolume volume, long nanos) throws IOException {
    Set<String> gone = new HashSet<>(indexSample);
    Set<String> sample = new HashSet<>();
    int size = 0;
    try (DirectoryStream<Path> entries =
        Files.newDirectoryStream(directory.resolve(BrickHandles.HEAL_INDEX))) {
      for (Path entry : entries) {
        String name = entry.getFileName().toString();
        // The entries are hard links to a file with this prefix.
        if (!name.startsWith("xattrop-")) {
          gone.remove(name);
          if (++size <= INDEX_SAMPLE_SIZE) {
            sample.add(name);
          } else if (size == MAX_INDEX_ENTRIES) {
            break;
          }
        }
      }
    } catch (NoSuchFileException e) {
      size = 0;
    }
    if (size > 0 && indexSize == 0) {
      observe.run();
    }
    boolean canHeal = !volume.hasSelfHealOffline() && volume.allBricksOnline();
    boolean progressed =
        !gone.isEmpty() || size < indexSize || heals.activity(volume.name()).healing();
    if (indexSize == 0 || !canHeal || progressed) {
      progressAt = nanos;
    }
    indexSize = size;
    indexSample = sample;
    return new HealBacklog(size, Duration.ofNanos(nanos - progressAt).toSeconds());
  }

  /** A database that was moved away disappears before the next scan. */
  private List<String> databases(long nanos) {
    if (scannedAt.filter(at -> nanos - at < DATABASE_SCAN_INTERVAL.toNanos()).isEmpty()) {
      scannedAt = Optional.of(nanos);
      databases = DatabaseFileScanner.scan(directory);
    }
    return databases.stream()
        .filter(path -> Files.exists(directory.resolve(path), LinkOption.NOFOLLOW_LINKS))
        .map(path -> "/" + path)
        .toList();
  }

  /** Looks for SQLite files and PostgreSQL data directories in the top levels of a brick. */
  private static final class DatabaseFileScanner {
    private static final int MAX_ENTRIES = 5_000;
    private static final int MAX_ENTRIES_PER_DIRECTORY = 200;
    private static final int MAX_RESULTS = 3;
    private static final Pattern SQLITE_NAME = Pattern.compile("\\.(db3?|sqlite3?)$");
    private static final Pattern BACKUP_NAME = Pattern.compile("(?i)backup");
    private static final byte[] SQLITE_HEADER =
        "SQLite format 3\0".getBytes(StandardCharsets.US_ASCII);

    /**
     * Returns the first results, relative to the brick. Skips backups and does not follow links.
     */
    static List<Path> scan(Path brick) {
      List<Path> found = new ArrayList<>();
      Queue<Path> directories = new ArrayDeque<>(List.of(brick));
      int visited = 0;
      while (!directories.isEmpty() && visited < MAX_ENTRIES && found.size() < MAX_RESULTS) {
        for (Path entry : list(directories.remove())) {
          visited++;
          String name = entry.getFileName().toString();
          if (name.startsWith(BrickHandles.METADATA) || BACKUP_NAME.matcher(name).find()) {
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
}
