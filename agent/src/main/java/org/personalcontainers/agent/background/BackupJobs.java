package org.personalcontainers.agent.background;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.personalcontainers.agent.backup.Restic;
import org.personalcontainers.agent.backup.ResticSnapshot;
import org.personalcontainers.agent.system.JobFiles;
import org.personalcontainers.agent.system.SystemdJobs;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.backup.BackupManifest;
import org.personalcontainers.core.backup.RepositoryAccess;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.json.BackupResults;
import org.personalcontainers.core.json.DataUsage;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.operation.BackupId;
import org.personalcontainers.core.operation.BackupJob;
import org.personalcontainers.core.operation.BackupResult;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.SavedPart;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.spec.BlockVolumeName;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.BoundedHttpClient;

/** The jobs that write to the backup repository, and restore from it. */
final class BackupJobs {

  private static final Path MANAGER_SOCKET = Path.of("/run/personal-containers/manager.sock");
  private static final Duration MANAGER_TIMEOUT = Duration.ofMinutes(2);
  private static final int FORGET_BATCH = 500;

  /** A test restores at most this much of each part, because SD cards wear out. */
  private static final long SAMPLE_BYTES = 1L << 30;

  private static final int SAMPLE_FILES = 500;

  private static final String PREPARE_PLACE =
"""
[ -e "$0" ] || [ -L "$0" ] || { echo the backup does not have it >&2; exit 1; }
set -e; find "$0" -type f,d -exec sync {} +; mkdir -p "$(dirname "$1")"
""";

  /** Bricks ignore the sync of a directory. That of a new file also commits the earlier rename. */
  private static final String SYNC_RENAME = "echo > \"$0\"; sync \"$0\"";

  private static final String PLACE_FILE =
      PREPARE_PLACE
          +
"""
if [ -e "$1" ] || [ -L "$1" ]; then rm -rf "$1$2"; mv -T "$0" "$1$2"; printf %s "$2"; else mv -T "$0" "$1"; fi
"""
          + SYNC_RENAME;

  private static final String REPLACE_FILE =
      PREPARE_PLACE + "rm -f \"$1\"-wal \"$1\"-shm; mv -T \"$0\" \"$1\"; " + SYNC_RENAME;

  private final JobContext context;
  private final JobId id;
  private final RepositoryAccess access;
  private final DataJobs data;
  private final Path scratch;
  private final Restic restic;

  /** Deletes the scratch space that a power cut has left, also that of this job. */
  BackupJobs(JobContext context, JobId id, RepositoryAccess access, Path directory)
      throws IOException {
    this.context = context;
    this.id = id;
    this.access = access;
    this.data = new DataJobs(context);
    Path parent = Restic.createPrivateDirectory(Objects.requireNonNull(directory.getParent()));
    for (File left : Objects.requireNonNull(parent.toFile().listFiles())) {
      if (JobFiles.parse(left.getName())
          .filter(other -> !other.equals(id) && Files.exists(Path.of(SystemdJobs.unitFile(other))))
          .isEmpty()) {
        context.run(
            "sh", "-c", "rm -rf --one-file-system \"$0\" 2>/dev/null; true", left.toString());
      }
    }
    this.scratch = Restic.createPrivateDirectory(directory).toRealPath();
    this.restic =
        new Restic(
            access,
            Path.of(JobFiles.secrets(id)),
            Files.createDirectories(scratch.resolve("tmp")),
            List.of(),
            Optional.empty());
  }

  BackupResult run(BackupJob job) throws IOException, InterruptedException {
    return switch (job) {
      case BackupJob.SavePart save ->
          new BackupResult.Saved(
              new PartSaver(
                      context,
                      restic,
                      new DatabaseContainer(context, restic, id, scratch, access),
                      scratch,
                      save)
                  .save());
      case BackupJob.SaveManifest save -> new BackupResult.Completed(saveManifest(save));
      case BackupJob.CheckRestore(var parts, boolean isNew) -> check(parts, isNew);
      case BackupJob.RestorePart restore -> restore(restore);
      case BackupJob.RestorePath restore -> new BackupResult.Placed(restorePath(restore));
      case BackupJob.TestPart(SavedPart saved, long round) ->
          new BackupResult.Tested(!test(saved, round));
      case BackupJob.Forget policy -> new BackupResult.Pruned(forget(policy));
    };
  }

  /** Succeeds only if the repository then lists the manifest and every part. */
  private BackupId saveManifest(BackupJob.SaveManifest job)
      throws IOException, InterruptedException {
    List<SavedPart> parts = BackupResults.savedParts(job);
    BackupManifest.Export export = export(job);
    Path directory = Files.createDirectories(Path.of(JobFiles.secrets(id), "manifest"));
    var manifest = new BackupManifest(job.stack(), job.revision(), job.images(), parts, export);
    byte[] file =
        access
            .requireKey()
            .encrypt(
                JsonCodec.stored(BackupManifest.class).write(manifest),
                new SecureRandom().nextLong());
    Files.write(Path.of(directory + BackupManifest.FILE), file);
    List<String> tags =
        ResticSnapshot.tags(
            job, ContentHash.of(file), Instant.now(), access.host(), access.requireKey());
    String snapshot =
        restic
            .backup(directory, tags, List.of("--force", "."), _ -> {})
            .path("snapshot_id")
            .asText();
    requireSnapshots(
        Stream.concat(
            parts.stream().flatMap(part -> part.snapshots().stream()), Stream.of(snapshot)));
    return new BackupId(job.run().substring(0, 8));
  }

  /** Waits for a manager that is restarting. */
  private static BackupManifest.Export export(BackupJob.SaveManifest job)
      throws IOException, InterruptedException {
    var call =
        AgentEndpoints.EXPORT_DOCUMENTS
            .call()
            .withOptional(ApiParameters.STACK, job.stack())
            .withOptional(ApiParameters.STACK_REVISION, job.revision().map(Long::valueOf));
    long deadline = System.nanoTime() + MANAGER_TIMEOUT.toNanos();
    while (true) {
      try (BoundedHttpClient manager = BoundedHttpClient.unix(MANAGER_SOCKET, 16 << 20)) {
        return manager.send(call, MANAGER_TIMEOUT);
      } catch (IOException e) {
        if (System.nanoTime() - deadline > 0) {
          throw e;
        }
        Thread.sleep(1_000);
      }
    }
  }

  private void requireSnapshots(Stream<String> ids) throws IOException {
    List<String> found = restic.snapshotIds();
    Optional<String> missing = ids.filter(snapshot -> !found.contains(snapshot)).findFirst();
    if (missing.isPresent()) {
      throw new IOException("snapshot " + missing.get() + " is not in the repository");
    }
  }

  private BackupResult check(List<BackupJob.RestorePart> parts, boolean isNew) throws IOException {
    requireSnapshots(parts.stream().flatMap(part -> part.saved().snapshots().stream()));
    Map<FileStore, Long> required = new HashMap<>();
    for (BackupJob.RestorePart part : parts) {
      DataLocation location = part.target().location().orElseThrow();
      Path path =
          location instanceof DataLocation.Block(var name)
              ? Path.of(name.image().value())
              : data.directory(location);
      if (isNew
          && Files.exists(path)
          && !context
              .run("find", path.toString(), "!", "-type", "d", "-print", "-quit")
              .isEmpty()) {
        throw new IOException(
            location.description()
                + " has files already; to replace them, run: pcctl backup restore");
      }
      long existing =
          !part.deletes() || !Files.exists(path)
              ? 0
              : location instanceof DataLocation.Block ? Files.size(path) : data.du("-B1", path);
      // The block store of a new cluster is created later, on the disks of the shared volume.
      boolean isNewStore =
          location instanceof DataLocation.Block && !data.isMounted(BlockVolumeName.STORE_MOUNT);
      Path disk =
          DataJobs.nearestExisting(isNewStore ? Path.of(VolumeSpec.DEFAULT_MOUNT.value()) : path);
      FileStore store = Files.getFileStore(disk);
      long total = required.merge(store, DataUsage.missingBytes(part, existing), Long::sum);
      if (total > store.getUsableSpace()) {
        throw new IOException(
            "%s needs %s more, but %s are free; nothing was changed"
                .formatted(
                    location.description(),
                    ByteSizes.format(total),
                    ByteSizes.format(store.getUsableSpace())));
      }
    }
    return new BackupResult.Done();
  }

  /** restic compares the content of existing files, so it also repairs an interrupted restore. */
  private BackupResult restore(BackupJob.RestorePart job) throws IOException, InterruptedException {
    SavedPart saved = job.saved();
    DataLocation location = job.target().location().orElseThrow();
    if (job.deletes()) {
      data.requireUnused(List.of(location));
    }
    if (saved.attributes().isEmpty()) {
      Path file = data.directory(location);
      place(
          saved,
          "",
          file,
          DataJobs.nearestExisting(Objects.requireNonNull(file.getParent())),
          REPLACE_FILE,
          "");
    } else {
      Path directory = data.create(location);
      if (saved.part().dump().isPresent()) {
        load(saved, directory, "30d");
        if (saved.beside().isPresent()) {
          restoreTree(saved.beside().get().snapshot() + ":" + saved.path(), directory, List.of());
        }
      } else {
        List<String> options = new ArrayList<>(job.deletes() ? List.of("--delete") : List.of());
        job.target().excludes().forEach(path -> options.add("--exclude=/" + Restic.literal(path)));
        if (job.deletes() && isEmpty(saved)) {
          List<String> rsync = new ArrayList<>(List.of("rsync", "--recursive"));
          rsync.addAll(options);
          // In the sandbox, /tmp is empty.
          rsync.addAll(List.of("/tmp/", directory + "/"));
          context.run(Sandbox.writing(directory).command(rsync.toArray(String[]::new)));
        }
        restoreTree(saved.snapshot().orElseThrow() + ":" + saved.path(), directory, options);
        setAttributes(saved, directory);
      }
      if (saved.overlay().isPresent()) {
        restoreTree(saved.overlay().get() + ":" + saved.path(), directory, List.of());
      }
    }
    data.sync(location);
    return new BackupResult.Done();
  }

  /**
   * restic deletes nothing if it restores nothing, which would leave the log of a newer database.
   */
  private boolean isEmpty(SavedPart saved) throws IOException {
    List<JsonNode> entries = new ArrayList<>();
    restic.json(
        Path.of("/"),
        List.of("ls", "--no-lock", saved.snapshot().orElseThrow(), saved.path()),
        node -> {
          if (entries.isEmpty() && node.path("path").asText().startsWith(saved.path() + "/")) {
            entries.add(node);
          }
        });
    return entries.isEmpty();
  }

  private void load(SavedPart saved, Path directory, String limit)
      throws IOException, InterruptedException {
    DatabaseContainer database = new DatabaseContainer(context, restic, id, scratch, access);
    DatabaseContainer.Template template = database.prepare(saved);
    // The container of an interrupted job exists, and is stopped.
    context.run(
        "sh", "-c", "docker rm --force --volumes \"$0\" 2>/dev/null; true", JobFiles.name(id));
    context.run(
        Sandbox.writing(directory)
            .command("find", directory.toString(), "-mindepth", "1", "-delete"));
    setAttributes(saved, directory);
    database.load(saved, template, directory, limit);
  }

  private void setAttributes(SavedPart saved, Path directory) throws IOException {
    SavedPart.Attributes attributes = saved.attributes().orElseThrow();
    context.run(
        Sandbox.writing(directory)
            .command(
                "sh",
                "-c",
                "chown \"$1\" \"$0\" && chmod \"$2\" \"$0\"",
                directory.toString(),
                "+"
                    + Integer.toUnsignedString(attributes.uid())
                    + ":+"
                    + Integer.toUnsignedString(attributes.gid()),
                "%05o".formatted(attributes.mode())));
  }

  private void restoreTree(String snapshot, Path target, List<String> options) throws IOException {
    List<String> arguments =
        new ArrayList<>(List.of("restore", "--no-lock", snapshot, "--target=" + target));
    arguments.addAll(options);
    Sandbox.writing(target)
        .confine(restic)
        .json(
            Path.of("/"),
            arguments,
            status ->
                context.progress(
                    status.path("bytes_restored").asLong(), status.path("total_bytes").asLong()));
  }

  /**
   * Restores a path into a temporary directory on the target's file system, and moves it with a
   * script. Returns the output of that script.
   */
  private String place(
      SavedPart saved, String path, Path target, Path writable, String script, String suffix)
      throws IOException {
    Sandbox sandbox = Sandbox.writing(writable);
    Path temporary = writable.resolve(DataJobs.RESTORING + id.operation());
    context.run(sandbox.command("mkdir", "-p", "-m", "700", temporary.toString()));
    try {
      for (String snapshot : saved.snapshots()) {
        restoreTree(
            snapshot, temporary, List.of("--include=" + Restic.literal(saved.path() + path)));
      }
      return context.run(
          sandbox.command(
              "sh", "-c", script, temporary + saved.path() + path, target.toString(), suffix));
    } finally {
      context.run(sandbox.command("rm", "-rf", temporary.toString()));
    }
  }

  private String restorePath(BackupJob.RestorePath job) throws IOException {
    DataLocation location = job.target().location().orElseThrow();
    Path base = data.directory(location);
    Path target = DataDirectories.withoutLinks(base, Path.of(base + job.path()));
    Path writable =
        DataJobs.nearestExisting(
            job.path().isEmpty() ? Objects.requireNonNull(base.getParent()) : base);
    if (!job.path().isEmpty()) {
      data.deleteUnfinishedRestores(writable);
    }
    AtomicLong bytes = new AtomicLong();
    for (String snapshot : job.saved().snapshots()) {
      restic.json(
          Path.of("/"),
          List.of("ls", "--no-lock", "--recursive", snapshot, job.saved().path() + job.path()),
          node -> bytes.addAndGet(node.path("size").asLong()));
    }
    // A block volume grows while it is written.
    DataJobs.requireSpace(
        location instanceof DataLocation.Block
            ? Path.of(BlockVolumeName.STORE_MOUNT.value())
            : writable,
        bytes.get(),
        job.target().name() + job.path());
    return job.target().name()
        + job.path()
        + place(job.saved(), job.path(), target, writable, PLACE_FILE, job.suffix());
  }

  /** Returns whether everything was restored. The cache would hide damage in the repository. */
  private boolean test(SavedPart saved, long round) throws IOException, InterruptedException {
    long space = (Files.getFileStore(scratch).getUsableSpace() - DataUsage.RESERVE_BYTES) / 2;
    if (space <= 0) {
      throw new IOException("the node's disk is too full for a test");
    }
    String snapshot = saved.snapshot().orElseThrow();
    Path root = Files.createDirectories(scratch.resolve("files"));
    if (saved.part().dump().isPresent()) {
      boolean loads = saved.attributes().isPresent() && saved.bytes() <= space;
      if (loads) {
        load(saved, root, "2h");
      } else {
        verifyFile(snapshot, "/" + saved.part().name());
      }
      Optional<SavedPart> beside = saved.besideAsPart();
      return (beside.isEmpty() || test(beside.get(), round)) && loads;
    }
    boolean complete = saved.warnings().isEmpty();
    for (String each : saved.snapshots().reversed()) {
      long limit = Math.min(space, SAMPLE_BYTES);
      List<String> sample = saved.bytes() <= limit ? List.of() : sample(each, limit, round);
      complete &= sample.isEmpty();
      restoreTree(
          each, root, Stream.concat(Stream.of("--no-cache", "--verify"), sample.stream()).toList());
      if (!each.equals(snapshot)) {
        checkSqlite(root);
      }
    }
    return complete;
  }

  /** restic checks the hashes of what it reads. */
  private void verifyFile(String snapshot, String path) throws IOException {
    restic.text(List.of("dump", "--no-lock", "--no-cache", snapshot, path));
  }

  /**
   * Returns the options that select the files of this round, or none if all files fit. The first
   * selected file that is too large to restore is only read.
   */
  private List<String> sample(String snapshot, long limit, long round) throws IOException {
    List<String> list = List.of("ls", "--no-lock", snapshot);
    long[] total = new long[2];
    restic.json(
        Path.of("/"),
        list,
        node -> {
          total[0] += Long.signum(node.path("size").asLong());
          total[1] += node.path("size").asLong();
        });
    if (total[1] <= limit) {
      return List.of();
    }
    long rounds =
        Math.clamp(
            Math.ceilDiv(total[1], Math.max(1, limit)),
            Math.ceilDiv(total[0], SAMPLE_FILES),
            total[0]);
    List<String> tooLarge = new ArrayList<>();
    List<String> options = new ArrayList<>(List.of("--include=" + BackupManifest.FILE));
    long[] seen = new long[2];
    restic.json(
        Path.of("/"),
        list,
        node -> {
          long size = node.path("size").asLong();
          if (size == 0 || (seen[0]++ + round) % rounds != 0) {
            return;
          }
          if (seen[1] + size > 2 * limit) {
            tooLarge.add(node.path("path").asText());
          } else {
            seen[1] += size;
            options.add("--include=" + Restic.literal(node.path("path").asText()));
          }
        });
    if (!tooLarge.isEmpty()) {
      verifyFile(snapshot, tooLarge.getFirst());
    }
    return options;
  }

  /** The check cannot run on a database that needs an extension of its app. */
  private void checkSqlite(Path root) throws IOException {
    List<Path> databases;
    try (Stream<Path> all = Files.walk(root)) {
      databases = all.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)).toList();
    }
    for (Path file : databases) {
      List<String> check =
          List.of(
              Sandbox.writing(root)
                  .command(
                      "sqlite3",
                      "-batch",
                      "-init",
                      "/dev/null",
                      file.toString(),
                      "pragma quick_check(1)"));
      if (!(context.runner().run(Duration.ofDays(1), check)
              instanceof CommandRunner.Exited(_, String output, String error))
          || !(output.strip().equals("ok")
              || error.contains("no such ")
              || error.contains("unknown function"))) {
        throw new IOException("SQLite reports that /" + root.relativize(file) + " is damaged");
      }
    }
  }

  /** restic exits with 0 although an append-only repository has refused to delete a snapshot. */
  private int forget(BackupJob.Forget policy) throws IOException {
    List<String> expired =
        ResticSnapshot.expired(
            restic.snapshots(), access.host(), access.requireKey(), policy, Instant.now());
    for (int i = 0; i < expired.size(); i += FORGET_BATCH) {
      restic.text(
          Stream.concat(Stream.of("forget"), expired.stream().skip(i).limit(FORGET_BATCH))
              .toList());
    }
    if (!expired.isEmpty()) {
      if (restic.snapshots().stream().anyMatch(snapshot -> expired.contains(snapshot.id()))) {
        throw new IOException(
            "the repository does not allow it; if it is append-only, set backup.prune to false in cluster.yml");
      }
      if (!policy.keepsData()) {
        restic.text(List.of("prune"));
      }
    }
    return expired.size();
  }
}
