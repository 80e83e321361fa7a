package org.personalcontainers.agent.background;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.personalcontainers.agent.backup.Restic;
import org.personalcontainers.agent.system.JobFiles;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.json.DataUsage;
import org.personalcontainers.core.operation.BackupJob;
import org.personalcontainers.core.operation.BackupResult;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.SavedPart;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.value.BlockVolumeName;

/** Restores the parts of a backup, or single files of them. */
record PartRestorer(
    JobContext context, JobId id, Restic restic, DataJobs data, DatabaseContainer database) {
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

  BackupResult check(List<BackupJob.RestorePart> parts, boolean isNew) throws IOException {
    restic.requireSnapshots(parts.stream().flatMap(part -> part.saved().snapshots().stream()));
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
  BackupResult restore(BackupJob.RestorePart job) throws IOException, InterruptedException {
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

  void load(SavedPart saved, Path directory, String limit)
      throws IOException, InterruptedException {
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

  void restoreTree(String snapshot, Path target, List<String> options) throws IOException {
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

  String restorePath(BackupJob.RestorePath job) throws IOException {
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
}
