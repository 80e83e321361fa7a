package org.personalcontainers.agent.background;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.personalcontainers.agent.backup.Restic;
import org.personalcontainers.agent.backup.ResticSnapshot;
import org.personalcontainers.agent.system.JobFiles;
import org.personalcontainers.core.compose.BackupLabels;
import org.personalcontainers.core.compose.DatabaseEngine;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.operation.BackupJob;
import org.personalcontainers.core.operation.BackupPart;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.SavedPart;
import org.personalcontainers.core.process.CommandRunner;

/** Stores one part of a backup, so that its databases are consistent. */
final class PartSaver {
  private static final byte[] SQLITE_HEADER =
      "SQLite format 3\0".getBytes(StandardCharsets.US_ASCII);
  private static final Pattern SQLITE_DAMAGED =
      Pattern.compile("malformed|not a database|unsupported file format");
  private static final Pattern DATABASE_FILE = Pattern.compile("PG_VERSION|ibdata1|WiredTiger");
  private static final Pattern DATABASE_SETTINGS = Pattern.compile(".*\\.(conf|crt|key|pem)");
  private static final Duration CONTAINER_TIMEOUT = Duration.ofMinutes(2);

  /** A dump that hangs would block all other backups. */
  private static final String DUMP_TIMEOUT = "2h";

  private static final String STOP_REMEDY = "set the label " + BackupLabels.LABEL + ".stop";

  private final JobContext context;
  private final DataJobs data;
  private final Restic restic;
  private final JobId id;
  private final BackupJob.SavePart job;
  private final BackupPart part;
  private final Path staging;
  private final List<String> excludes;
  private final Set<String> warnings = new LinkedHashSet<>();
  private long files;
  private long bytes;

  PartSaver(JobContext context, Restic restic, JobId id, BackupJob.SavePart job) {
    this.context = context;
    this.data = new DataJobs(context);
    this.restic = restic;
    this.id = id;
    this.job = job;
    this.part = job.part();
    this.staging = Path.of(JobFiles.scratch(id), "overlay");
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
      source = Optional.of(source.get().toRealPath());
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
              data.directory(part.location().orElseThrow()), "unix:uid,gid,mode,isDirectory");
      Function<String, Integer> number = name -> (Integer) Objects.requireNonNull(unix.get(name));
      attributes =
          Optional.of(
                  new SavedPart.Attributes(
                      number.apply("uid"), number.apply("gid"), number.apply("mode") & 07777))
              .filter(_ -> Boolean.TRUE.equals(unix.get("isDirectory")));
    }
    Optional<String> overlay = Optional.empty();
    if (Files.exists(staging)) {
      overlay = Optional.of(backup(staging, List.of("--force", ".")).path("snapshot_id").asText());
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
            .toList());
  }

  private JsonNode backup(Path directory, List<String> arguments) throws IOException {
    return restic.backup(directory, ResticSnapshot.tags(job.run(), job.stack()), arguments);
  }

  private JsonNode saveFiles(Path source) throws IOException {
    if (job.live()) {
      List<Path> databases = new ArrayList<>();
      walk(
          source,
          (file, attributes) -> {
            if (DATABASE_FILE.matcher(file.getFileName().toString()).matches()) {
              warnings.add(
                  "%s has a database that was copied while it ran, and may not start; %s"
                      .formatted(part.name(), STOP_REMEDY));
            } else if (isSqlite(file, attributes)) {
              databases.add(file);
            }
          });
      for (Path database : databases) {
        copySqlite(source, database);
      }
    }
    List<String> arguments = new ArrayList<>();
    excludes.forEach(
        path -> arguments.add("--exclude=" + Restic.literal(source.resolve(path).toString())));
    arguments.add(source.toString());
    JsonNode summary = backup(Path.of("/"), arguments);
    files += summary.path("total_files_processed").asLong();
    bytes += summary.path("total_bytes_processed").asLong();
    return summary;
  }

  /** A database consists of whole pages, so that almost no other file has to be opened. */
  private static boolean isSqlite(Path file, BasicFileAttributes attributes) {
    if (attributes.size() == 0 || attributes.size() % 512 != 0) {
      return false;
    }
    try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
      return Arrays.equals(SQLITE_HEADER, in.readNBytes(SQLITE_HEADER.length));
    } catch (IOException resticReportsIt) {
      return false;
    }
  }

  /**
   * Copies the pages, which needs none of the app's extensions. The read transaction keeps a writer
   * from restarting the copy.
   */
  private void copySqlite(Path source, Path database) throws IOException {
    DataLocation location = part.location().orElseThrow();
    if (data.containers("com.docker.stack.namespace=" + job.stack().orElseThrow()).stream()
            .noneMatch(
                container ->
                    container
                        .path("Mounts")
                        .valueStream()
                        .anyMatch(mount -> data.uses(mount, location)))
        && location instanceof DataLocation.Shared) {
      throw new IOException(
          "the service has left this node, and SQLite can be copied only on its node");
    }
    Path copy = stage(source, database, "--attributes-only");
    String quoted =
        copy.toString().replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    try {
      context.run(
          sandbox(source)
              .command(
                  "sqlite3",
                  "-batch",
                  "-bail",
                  "-init",
                  "/dev/null",
                  "-cmd",
                  ".timeout 30000",
                  database.toString(),
                  "begin; select count(*) from sqlite_master",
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
    return new Sandbox(
        List.of(
            Files.isDirectory(source) ? source : Objects.requireNonNull(source.getParent()),
            Files.createDirectories(staging)));
  }

  private JsonNode saveDump(BackupPart.Dump dump, Optional<Path> source)
      throws IOException, InterruptedException {
    String container = awaitContainer(dump.service());
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "--stdin-filename=" + part.name(),
                "--stdin-from-command",
                "--",
                "timeout",
                "--verbose",
                DUMP_TIMEOUT));
    arguments.addAll(
        dump.command().isPresent()
            ? List.of("docker", "exec", container, "sh", "-c", dump.command().get())
            : DatabaseContainer.command(container, dump.engine().orElseThrow(), "dump"));
    JsonNode summary = backup(Path.of("/"), arguments);
    if (source.isPresent()) {
      List<Path> settings = new ArrayList<>();
      DatabaseEngine engine = dump.engine().orElseThrow();
      // The password of the health check is valid only if the dump has the users.
      boolean hasUsers =
          engine == DatabaseEngine.MARIADB
              && dump.command().isEmpty()
              && succeeds(container, engine, "isroot");
      if (engine == DatabaseEngine.POSTGRESQL && dump.command().isPresent()) {
        requireDatabases(summary.path("snapshot_id").asText());
      }
      walk(
          source.get(),
          (file, attributes) -> {
            files++;
            bytes += attributes.size();
            if (DATABASE_SETTINGS.matcher(file.getFileName().toString()).matches()
                || (hasUsers && file.endsWith(".my-healthcheck.cnf"))) {
              settings.add(file);
            }
          });
      Files.createDirectories(Path.of(staging + source.get().toString()));
      Files.write(
          staging.resolve(DatabaseContainer.TEMPLATE_FILE),
          new DatabaseContainer(context, restic, id).describe(container, engine));
      for (Path file : settings) {
        stage(source.get(), file, "--force");
      }
    }
    long dumped = summary.path("total_bytes_processed").asLong();
    if (dumped == 0) {
      throw new IOException("the dump is empty");
    }
    bytes = Math.max(bytes, dumped);
    return summary;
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
    try {
      return context
                  .runner()
                  .run(CONTAINER_TIMEOUT, DatabaseContainer.command(container, engine, action))
              instanceof CommandRunner.Exited(int code, _, _)
          && code == 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void walk(Path source, BiConsumer<Path, BasicFileAttributes> visitor) throws IOException {
    Set<Path> skipped = part.excludes().stream().map(source::resolve).collect(Collectors.toSet());
    Files.walkFileTree(
        source,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
            return skipped.contains(directory)
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (attributes.isRegularFile() && !skipped.contains(file)) {
              visitor.accept(file, attributes);
            }
            return FileVisitResult.CONTINUE;
          }

          // A running service can delete files during the walk.
          @Override
          public FileVisitResult visitFileFailed(Path file, IOException failure) {
            return FileVisitResult.CONTINUE;
          }
        });
  }
}
