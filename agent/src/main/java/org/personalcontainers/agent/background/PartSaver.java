package org.personalcontainers.agent.background;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.personalcontainers.agent.backup.Restic;
import org.personalcontainers.agent.backup.ResticSnapshot;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.database.BackupLabels;
import org.personalcontainers.core.compose.database.DatabaseEngine;
import org.personalcontainers.core.json.DataUsage;
import org.personalcontainers.core.operation.BackupJob;
import org.personalcontainers.core.operation.BackupPart;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.operation.SavedPart;

/** Stores one part of a backup, so that its databases are consistent. */
final class PartSaver {

  private static final Pattern SQLITE_DAMAGED =
      Pattern.compile("malformed|not a database|unsupported file format");
  private static final Pattern DATABASE_FILE = Pattern.compile("PG_VERSION|ibdata1|WiredTiger");
  private static final Pattern DATABASE_SETTINGS =
      Pattern.compile(".*\\.(conf|crt|key|pem)|\\.my-healthcheck\\.cnf");
  private static final long MAX_SETTINGS_BYTES = 1 << 20;
  private static final Duration CONTAINER_TIMEOUT = Duration.ofMinutes(2);

  /**
   * A dump can be this many times as large as the database's files, because they are compressed.
   */
  private static final int DUMP_FACTOR = 10;

  private static final long MIN_DUMP_LIMIT = 1L << 30;

  /**
   * A dump gets a further second for each mebibyte of its limit, so that it cannot trickle forever.
   */
  private static final Duration MIN_DUMP_TIME = Duration.ofHours(2);

  /** Passes a dump through, and fails if its command does or if it exceeds a size. */
  private static final String LIMIT_DUMP =
"""
set -o pipefail; message=$1; shift
"$@" | { head -c "$0"; [ "$(head -c 1 | wc -c)" = 0 ] || { echo "$message" >&2; exit 1; }; }
""";

  /** SQLite would wait for the writer of a FIFO that has the name of a journal. */
  private static final String COPY_SQLITE =
"""
for file in "$0-journal" "$0-wal" "$0-shm"; do
  [ ! -e "$file" ] || [ -f "$file" ] || { echo "$file is not a regular file" >&2; exit 1; }
done
exec timeout --verbose "$1" prlimit --fsize="$2" setpriv --no-new-privs --bounding-set=-all,+chown,+dac_override,+fowner \\
  sqlite3 -batch -bail -init /dev/null -cmd '.timeout 30000' "$0" 'begin; select count(*) from sqlite_master' "$3"
""";

  private static final String STOP_REMEDY = "set the label " + BackupLabels.LABEL + ".stop";

  private final JobContext context;
  private final DataJobs data;
  private final Restic restic;
  private final DatabaseContainer databases;
  private final BackupJob.SavePart job;
  private final BackupPart part;
  private final Path staging;
  private final List<String> excludes;
  private final Set<String> warnings = new LinkedHashSet<>();
  private long files;
  private long bytes;
  private Optional<SavedPart.Beside> beside = Optional.empty();
  private Optional<Long> dumpBytes = Optional.empty();

  PartSaver(
      JobContext context,
      Restic restic,
      DatabaseContainer databases,
      Path scratch,
      BackupJob.SavePart job) {
    this.context = context;
    this.data = new DataJobs(context);
    this.restic = restic;
    this.databases = databases;
    this.job = job;
    this.part = job.part();
    this.staging = scratch.resolve("overlay");
    this.excludes = new ArrayList<>(part.excludes());
  }

  SavedPart save() throws IOException, InterruptedException {
    Optional<Path> source = Optional.empty();
    if (part.location().isPresent()) {
      source = Optional.of(data.directory(part.location().get()));
      if (Files.notExists(source.get())) {
        if (!job.optional()) {
          throw new IOException(
              part.location().get().description()
                  + " does not exist; restore it, or remove it from the stack");
        }
        return result(Optional.empty(), source);
      }
    }
    JsonNode summary =
        part.dump().isPresent()
            ? saveDump(part.dump().get(), source)
            : saveFiles(source.orElseThrow());
    return result(Optional.of(summary.path("snapshot_id").asText()), source);
  }

  /** Reads the source again, because restic takes the files of a lost mount for deleted ones. */
  private SavedPart result(Optional<String> snapshot, Optional<Path> source) throws IOException {
    Optional<SavedPart.Attributes> attributes = Optional.empty();
    if (snapshot.isPresent() && source.isPresent()) {
      Map<String, Object> unix =
          Files.readAttributes(
              data.directory(part.location().orElseThrow()),
              "unix:uid,gid,mode,isDirectory",
              LinkOption.NOFOLLOW_LINKS);
      Function<String, Integer> number = name -> (Integer) Objects.requireNonNull(unix.get(name));
      attributes =
          Optional.of(
                  new SavedPart.Attributes(
                      number.apply("uid"), number.apply("gid"), number.apply("mode") & 07777))
              .filter(_ -> Boolean.TRUE.equals(unix.get("isDirectory")));
    }
    Optional<String> overlay = Optional.empty();
    if (Files.exists(staging)) {
      overlay =
          Optional.of(
              backup(restic, staging, List.of("--force", "."), 0).path("snapshot_id").asText());
    }
    return new SavedPart(
        part,
        snapshot,
        overlay,
        source.map(Path::toString).orElse("/"),
        attributes,
        files,
        bytes,
        warnings.stream()
            .limit(3)
            .map(text -> text.substring(0, Math.min(300, text.length())))
            .toList(),
        Optional.empty(),
        beside,
        dumpBytes);
  }

  /** The total is 0 if it is unknown, or if restic finds it. */
  private JsonNode backup(Restic program, Path directory, List<String> arguments, long total)
      throws IOException {
    return program.backup(
        directory,
        ResticSnapshot.tags(job.run(), job.stack()),
        arguments,
        status ->
            context.progress(
                status.path("bytes_done").asLong(),
                Math.max(total, status.path("total_bytes").asLong())));
  }

  private JsonNode saveFiles(Path source) throws IOException {
    data.deleteUnfinishedRestores(source);
    List<String> arguments = new ArrayList<>();
    long total = job.live() ? copyDatabases(source) : 0;
    if (job.live() || !job.first()) {
      arguments.add("--no-scan");
    }
    excludes.forEach(
        path -> arguments.add("--exclude=" + Restic.literal(source.resolve(path).toString())));
    arguments.add(source.toString());
    JsonNode summary =
        backup(
            Sandbox.reading(DataJobs.directoryOf(source)).confine(restic),
            Path.of("/"),
            arguments,
            total);
    files += summary.path("total_files_processed").asLong();
    bytes += summary.path("total_bytes_processed").asLong();
    return summary;
  }

  /** Returns the size of the files that remain. */
  private long copyDatabases(Path source) throws IOException {
    FileScanner scanner = new FileScanner(source, List.copyOf(excludes));
    Map<Path, Long> candidates = new HashMap<>();
    AtomicLong total = new AtomicLong();
    scanner.walk((file, size) -> {
      total.addAndGet(size);
      if (DATABASE_FILE.matcher(file.getFileName().toString()).matches()) {
        warnings.add(
            "%s has a database that was copied while it ran, and may not start; %s"
                .formatted(part.name(), STOP_REMEDY));
      } else if (size > 0 && size % 512 == 0) {
        // A database consists of whole pages, so that almost no other file has to be opened.
        candidates.put(file, size);
      }
    });
    for (Path database : scanner.sqliteDatabases(candidates.keySet())) {
      copySqlite(source, database, candidates.getOrDefault(database, 0L));
    }
    return Math.max(0, total.get() - bytes);
  }

  /**
   * Copies the pages, which needs none of the app's extensions. The read transaction keeps a writer
   * from restarting the copy.
   */
  private void copySqlite(Path source, Path database, long size) throws IOException {
    DataLocation location = part.location().orElseThrow();
    if (data.containers("com.docker.stack.namespace=" + job.stack().orElseThrow()).stream()
            .noneMatch(container ->
                container
                    .path("Mounts")
                    .valueStream()
                    .anyMatch(mount -> data.uses(mount, location)))
        && location instanceof DataLocation.Shared) {
      throw new IOException(
          "the service has left this node, and SQLite can be copied only on its node");
    }
    DataJobs.requireSpace(Files.createDirectories(staging), size, "the copy of " + database);
    long space = Files.getFileStore(staging).getUsableSpace() - DataUsage.RESERVE_BYTES;
    // Even an SD card copies half a mebibyte in a second.
    long seconds = 60 + (size >> 19);
    Path copy = stage(source, database, "--attributes-only");
    String quoted =
        copy.toString().replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    try {
      context.run(
          sandbox(source)
              .command(
                  "sh",
                  "-c",
                  COPY_SQLITE,
                  database.toString(),
                  String.valueOf(seconds),
                  String.valueOf(space),
                  ".backup \"" + quoted + "\""));
    } catch (IOException e) {
      if (!SQLITE_DAMAGED.matcher(String.valueOf(e.getMessage())).find()) {
        throw new IOException(
            "cannot copy %s: %s; if the app locks the file, %s"
                .formatted(database, e.getMessage(), STOP_REMEDY),
            e);
      }
      context.run(sandbox(source).command("rm", copy.toString()));
      warnings.add("SQLite cannot read " + database + ", so it was copied as it is");
      return;
    }
    files++;
    bytes += Files.size(copy);
    for (String suffix : List.of("", "-wal", "-shm", "-journal")) {
      if (!database.equals(source)) {
        excludes.add(source.relativize(database) + suffix);
      }
    }
  }

  /**
   * Copies a file and the attributes of its parents, so that restoring the overlay changes none.
   */
  private Path stage(Path source, Path file, String option) throws IOException {
    context.run(
        sandbox(source)
            .command("cp", "--archive", "--parents", option, file.toString(), staging.toString()));
    return Path.of(staging + file.toString());
  }

  private Sandbox sandbox(Path source) throws IOException {
    return Sandbox.writing(DataJobs.directoryOf(source))
        .andWriting(Files.createDirectories(staging));
  }

  private JsonNode saveDump(BackupPart.Dump dump, Optional<Path> source)
      throws IOException, InterruptedException {
    String container = awaitContainer(dump.service());
    List<Path> settings = new ArrayList<>();
    if (source.isPresent()) {
      new FileScanner(source.get(), part.excludes())
          .walk((file, size) -> {
            files++;
            bytes += size;
            if (size < MAX_SETTINGS_BYTES
                && DATABASE_SETTINGS.matcher(file.getFileName().toString()).matches()) {
              settings.add(file);
            }
          });
    }
    long limit = MIN_DUMP_LIMIT + DUMP_FACTOR * databaseBytes(container, source);
    String tooLarge =
        "the dump exceeds %s; write a larger one to a volume with a scheduled job"
            .formatted(ByteSizes.format(limit));
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "--force",
                "--stdin-filename=" + part.name(),
                "--stdin-from-command",
                "--",
                "bash",
                "-c",
                LIMIT_DUMP,
                String.valueOf(limit),
                tooLarge,
                "timeout",
                "--verbose",
                String.valueOf(MIN_DUMP_TIME.toSeconds() + (limit >> 20))));
    arguments.addAll(
        dump.command().isPresent()
            ? List.of("docker", "exec", container, "sh", "-c", dump.command().get())
            : DatabaseContainer.command(container, dump.engine().orElseThrow(), "dump"));
    JsonNode summary = backup(restic, Path.of("/"), arguments, 0);
    if (source.isPresent()) {
      DatabaseEngine engine = dump.engine().orElseThrow();
      // The password of the health check is valid only if the dump has the users.
      boolean hasUsers =
          engine == DatabaseEngine.MARIADB
              && dump.command().isEmpty()
              && succeeds(container, engine, "isroot");
      if (engine == DatabaseEngine.POSTGRESQL && dump.command().isPresent()) {
        requireDatabases(summary.path("snapshot_id").asText());
      }
      settings.removeIf(file -> !hasUsers && file.endsWith(".my-healthcheck.cnf"));
      Files.createDirectories(Path.of(staging + source.get().toString()));
      Files.write(
          staging.resolve(DatabaseContainer.TEMPLATE_FILE), databases.describe(container, engine));
      for (Path file : settings) {
        stage(source.get(), file, "--force");
      }
      Optional<String> directory = databases.directoryBelow(container, engine, part.target());
      if (directory.isPresent()) {
        saveFilesBeside(source.get(), directory.get());
      }
    }
    long dumped = summary.path("total_bytes_processed").asLong();
    if (dumped == 0) {
      throw new IOException("the dump is empty");
    }
    dumpBytes = Optional.of(dumped);
    bytes = Math.max(bytes, dumped);
    return summary;
  }

  /** The dump replaces only the database's own directory. The totals already include all files. */
  private void saveFilesBeside(Path source, String directory) throws IOException {
    long allFiles = files;
    long allBytes = bytes;
    excludes.add(directory);
    String snapshot = saveFiles(source).path("snapshot_id").asText();
    beside = Optional.of(new SavedPart.Beside(snapshot, files - allFiles, bytes - allBytes));
    files = allFiles;
    bytes = allBytes;
  }

  /** Measures the used space, because a sparse file must not raise the limit of a dump. */
  private long databaseBytes(String container, Optional<Path> source) throws IOException {
    long total = 0;
    for (Path path :
        source.isPresent() ? List.of(source.get()) : databases.writableMounts(container)) {
      total += data.du("-B1", path);
    }
    return total;
  }

  /** The output of a plain pg_dump would load without an error, but into the wrong database. */
  private void requireDatabases(String snapshot) throws IOException {
    String start = restic.text(List.of("dump", "--no-lock", snapshot, "/" + part.name()));
    if (!start.startsWith("--") || !start.contains("\n\\connect ")) {
      throw new IOException(
          "the dump could not be restored, because it is not SQL that creates its databases; use pg_dumpall or pg_dump --create, without compression");
    }
  }

  /** A service needs some time to start after its volume has moved, or its node has rebooted. */
  private String awaitContainer(ServiceName service) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + CONTAINER_TIMEOUT.toNanos();
    while (true) {
      List<JsonNode> found =
          data.containers(
              "com.docker.swarm.service.name=" + job.stack().orElseThrow() + "_" + service);
      // A database that does not listen on TCP never looks ready, but can be dumped.
      boolean isLate = System.nanoTime() - deadline > 0;
      Optional<JsonNode> started = found.stream().filter(it -> isLate || isStarted(it)).findFirst();
      if (started.isPresent()) {
        return started.get().path("Id").asText();
      }
      if (isLate) {
        throw new IOException(
            "service "
                + service
                + " is not running; repair it, or stop the stack to back up its files as they are");
      }
      Thread.sleep(1_000);
    }
  }

  /** After a power cut, a database refuses connections until it has replayed its log. */
  private boolean isStarted(JsonNode container) {
    return part.dump().flatMap(BackupPart.Dump::engine).stream()
        .allMatch(engine -> succeeds(container.path("Id").asText(), engine, "ready"));
  }

  private boolean succeeds(String container, DatabaseEngine engine, String action) {
    return context
        .runner()
        .run(CONTAINER_TIMEOUT, DatabaseContainer.command(container, engine, action))
        .succeeded();
  }
}
