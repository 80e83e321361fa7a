package org.personalcontainers.agent.background;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.agent.docker.client.DockerResults;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.json.DataUsage;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.process.CommandRunner.Exited;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;

/** The jobs that measure, copy and delete the data of stacks. */
final class DataJobs {
  /**
   * The prefix of the directory into which a path is restored, beside its target. No deployer can
   * mount a name with a tilde, and so swap a mounted file for a link.
   */
  static final String RESTORING = ".personal-containers-restore~";

  /** Longer than the grace period of nearly all services. */
  private static final Duration STOP_TIMEOUT = Duration.ofMinutes(6);

  private final JobContext context;
  private final DockerApiClient docker =
      new DockerApiClient(Path.of("/run/docker.sock"), Duration.ofMinutes(1));

  private final DataDirectories directories;

  DataJobs(JobContext context) {
    this.context = context;
    this.directories = new DataDirectories(context.runner(), docker, STOP_TIMEOUT);
  }

  DataUsage measure(DataLocation location) throws IOException {
    Path directory = directory(location);
    Path disk =
        location instanceof DataLocation.Block
            ? Path.of(BlockVolumeName.STORE_MOUNT.value())
            : nearestExisting(directory);
    long free = Files.getFileStore(disk).getUsableSpace();
    if (Files.notExists(directory)) {
      return new DataUsage(0, 0, free);
    }
    requireDirectory(directory);
    return new DataUsage(du("--inodes", directory) - 1, du("-B1", directory), free);
  }

  /** The exit code is 1 if a running service deletes a file at the same time. */
  long du(String unit, Path directory) throws IOException {
    List<String> argv =
        List.of(
            Sandbox.reading(directoryOf(directory))
                .command("du", "--summarize", unit, directory.toString()));
    if (context.runner().run(Duration.ofDays(1), argv) instanceof Exited exited
        && exited.stdout().contains("\t")) {
      return Long.parseLong(exited.stdout().substring(0, exited.stdout().indexOf('\t')));
    }
    throw new IOException("du cannot read " + directory);
  }

  /** Also waits for Docker to start. */
  void awaitUnused(List<DataLocation> locations) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + STOP_TIMEOUT.toNanos();
    while (true) {
      try {
        requireUnused(locations);
        return;
      } catch (IOException e) {
        if (System.nanoTime() - deadline > 0) {
          throw e;
        }
        Thread.sleep(500);
      }
    }
  }

  void requireUnused(List<DataLocation> locations) throws IOException {
    for (JsonNode container : body(docker.get("/containers/json"))) {
      for (DataLocation location : locations) {
        if (container.path("Mounts").valueStream().anyMatch(mount -> uses(mount, location))) {
          throw new IOException(
              "container %s uses %s; stop it and try again"
                  .formatted(
                      container.at("/Names/0").asText().replaceFirst("^/", ""),
                      location.description()));
        }
      }
    }
  }

  boolean uses(JsonNode mount, DataLocation location) {
    String volume = mount.path("Name").asText();
    return switch (location) {
      case DataLocation.Block(var name) -> volume.equals(name.dockerVolume());
      case DataLocation.Local local -> volume.equals(local.name());
      case DataLocation.Shared shared ->
          Path.of(boundPath(mount)).normalize().startsWith(shared.path().value());
    };
  }

  /** A Docker volume can bind a directory too. */
  private String boundPath(JsonNode mount) {
    return mount.has("Name")
            && docker.get("/volumes/" + mount.path("Name").asText())
                instanceof DockerApiResponse.Ok(JsonNode volume)
        ? volume.at("/Options/device").asText()
        : mount.path("Source").asText();
  }

  void copy(BackgroundJob.CopyFiles job) throws IOException {
    Path from = directory(job.from());
    requireDirectory(from);
    Path to = create(job.to());
    FileTreeCopy copy =
        new FileTreeCopy(
            from, to, context, List.of(Sandbox.reading(from).andWriting(to).command()));
    FileStore disk = Files.getFileStore(to);
    long free = disk.getUsableSpace();
    try (var timer = Executors.newSingleThreadScheduledExecutor()) {
      var _ =
          timer.scheduleWithFixedDelay(
              () -> report(disk, free, job.bytes()), 3, 3, TimeUnit.SECONDS);
      copy.copy();
    }
    sync(job.to());
    copy.verify();
    requireUnused(List.of(job.from(), job.to()));
  }

  /** Returns the directory, which exists afterwards. */
  Path create(DataLocation location) throws IOException {
    directories.create(location, false);
    Path directory = directory(location);
    requireDirectory(directory);
    return directory;
  }

  void sync(DataLocation location) throws IOException {
    String directory = directory(location).toString();
    if (location instanceof DataLocation.Shared) {
      // FUSE does not pass the synchronization of a whole file system on to the bricks.
      context.run(
          Sandbox.writing(directoryOf(Path.of(directory)))
              .command("find", directory, "-type", "f,d", "-exec", "sync", "{}", "+"));
    } else {
      context.run("sync", "--file-system", directory);
    }
  }

  /** Deletes what a canceled restore of a path has left in a mount. */
  void deleteUnfinishedRestores(Path mount) throws IOException {
    if (Files.isDirectory(mount, LinkOption.NOFOLLOW_LINKS)) {
      context.run(
          Sandbox.writing(mount).command("sh", "-c", "rm -rf \"$0\"*", mount + "/" + RESTORING));
    }
  }

  /** Returns the running containers of this node that have the label, given as NAME=VALUE. */
  List<JsonNode> containers(String label) throws IOException {
    return body(docker.get(DockerApiClient.filtered("/containers/json", "label", List.of(label))))
        .valueStream()
        .toList();
  }

  /** Estimates the progress from the space that the target's disk has lost. */
  private void report(FileStore disk, long freeBefore, long total) {
    try {
      context.progress(Math.clamp(freeBefore - disk.getUsableSpace(), 0, total), total);
    } catch (IOException copyFailsToo) {
      // The copy reports the error.
    }
  }

  void delete(DataLocation location) throws IOException {
    requireUnused(List.of(location));
    switch (location) {
      case DataLocation.Block(var name) -> {
        directories.requireMounted(BlockVolumeName.STORE_MOUNT);
        // The other files remain from an interrupted creation.
        context.run("sh", "-c", "rm -f -- \"$1\".new-* \"$1\"", "sh", name.image().value());
        context.run("sync", BlockVolumeName.STORE_MOUNT.value());
      }
      case DataLocation.Local local -> deleteVolume(local);
      case DataLocation.Shared shared -> {
        context.run(
            Sandbox.writing(Path.of(shared.mount().value()).toRealPath())
                .command("rm", "-rf", "--one-file-system", directory(shared).toString()));
        context.run("sync", nearestExisting(directory(shared)).toString());
      }
    }
  }

  /** Swarm keeps the containers of old tasks, and Docker deletes no volume that has one. */
  private void deleteVolume(DataLocation.Local local) throws IOException {
    Path directory = directory(local);
    String task = "label=com.docker.swarm.task.id";
    String ids = context.run("docker", "ps", "-aq", "-f", task, "-f", "volume=" + local.name());
    for (String id : ids.lines().toList()) {
      context.run("docker", "rm", "--force", id);
    }
    context.run("docker", "volume", "rm", "--force", local.name());
    if (Files.exists(directory)) {
      throw new IOException("Docker has kept the volume; remove the containers that use it");
    }
    context.run("sync", "--file-system", nearestExisting(directory).toString());
  }

  Path directory(DataLocation location) throws IOException {
    return directories.of(location);
  }

  boolean isMounted(HostPath point) {
    return directories.isMounted(point);
  }

  private static void requireDirectory(Path path) throws IOException {
    if (!Files.isDirectory(path)) {
      throw new IOException(path + " is missing or is not a directory");
    }
  }

  /** Returns the directory that a sandbox needs for a mount, which can be a single file. */
  static Path directoryOf(Path mount) {
    return Files.isDirectory(mount, LinkOption.NOFOLLOW_LINKS)
        ? mount
        : Objects.requireNonNull(mount.getParent());
  }

  /** Throws unless the reserve stays free on the disk of a directory. */
  static void requireSpace(Path directory, long bytes, String purpose) throws IOException {
    long free =
        Math.max(0, Files.getFileStore(directory).getUsableSpace() - DataUsage.RESERVE_BYTES);
    if (bytes > free) {
      throw new IOException(
          "%s needs %s in %s, but %s are free"
              .formatted(purpose, ByteSizes.format(bytes), directory, ByteSizes.format(free)));
    }
  }

  static Path nearestExisting(Path path) {
    Path parent = path.getParent();
    return parent == null || Files.exists(path) ? path : nearestExisting(parent);
  }

  static JsonNode body(DockerApiResponse response) throws IOException {
    if (response instanceof DockerApiResponse.Ok(JsonNode body)) {
      return body;
    }
    throw new IOException("Docker did not respond: " + DockerResults.reason(response));
  }

  /** Copies a directory with rsync: owners, modes, ACLs, extended attributes, links and holes. */
  record FileTreeCopy(Path from, Path to, JobContext context, List<String> sandbox) {
    /** The filters omit attributes that belong to a file system or a host, and not to the file. */
    private static final List<String> RSYNC =
        List.of(
            "rsync",
            "--archive",
            "--hard-links",
            "--acls",
            "--xattrs",
            "--numeric-ids",
            "--filter=-x system.*",
            "--filter=-x security.selinux",
            "--filter=-x trusted.g[lf]*",
            "--filter=-x trusted.afr.*",
            "--filter=-x btrfs.*");

    /** After a power cut, a file can have the right size and time without its content. */
    void copy() throws IOException {
      rsync("--ignore-times", "--inplace", "--sparse");
    }

    /** Reads all files on both sides. Gluster's bricks can disagree on the times of directories. */
    void verify() throws IOException {
      Optional<String> difference =
          rsync(
                  "--dry-run",
                  "--checksum",
                  "--delete",
                  "--omit-dir-times",
                  "--omit-link-times",
                  "--out-format=%i %n")
              .lines()
              .findFirst();
      if (difference.isPresent()) {
        throw new IOException(
            "the copy differs from the source; rsync reports: " + difference.get());
      }
    }

    private String rsync(String... options) throws IOException {
      List<String> argv = new ArrayList<>(sandbox);
      argv.addAll(RSYNC);
      argv.addAll(List.of(options));
      argv.addAll(List.of(from + "/", to + "/"));
      return context.run(argv.toArray(String[]::new));
    }
  }
}
