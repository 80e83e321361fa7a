package org.personalcontainers.agent.health;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.agent.docker.client.ImageDirectories;
import org.personalcontainers.agent.mount.MountTable;
import org.personalcontainers.agent.usage.KernelFile;
import org.personalcontainers.core.health.MachineHealth.Disk;
import org.personalcontainers.core.health.MachineHealth.Inodes;
import org.personalcontainers.core.health.MachineHealth.Space;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.VolumeName;

/** Measures each file system that holds the cluster's state, Docker's data or a brick. */
final class DiskProbe {
  private static final String SYSTEM = "/var/lib/personal-containers";

  private static final Pattern DATA_ROOT = Pattern.compile("\"data-root\"\\s*:\\s*\"(/[^\"]*)\"");
  private static final Pattern INODES = Pattern.compile("(?m)^([1-9][0-9]*) ([0-9]+) (.+)$");

  /** The JDK does not report inodes, so counting them takes a process. */
  private static final Duration INODE_INTERVAL = Duration.ofMinutes(1);

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final Path root;
  private final CommandRunner runner;
  private final LongSupplier nanoClock;
  private final Map<String, Inodes> inodes = new HashMap<>();
  private long nextInodeCount;

  /** What one file system holds. */
  private static final class Contents {
    final MountTable.MountEntry mount;
    final File directory;
    final List<VolumeName> volumes = new ArrayList<>();
    boolean system;
    boolean docker;

    Contents(MountTable.MountEntry mount, File directory) {
      this.mount = mount;
      this.directory = directory;
    }
  }

  DiskProbe(Path root, CommandRunner runner, LongSupplier nanoClock) {
    this.root = root;
    this.runner = runner;
    this.nanoClock = nanoClock;
    this.nextInodeCount = nanoClock.getAsLong();
  }

  List<Disk> read(Map<VolumeName, List<HostPath>> brickRoots) throws IOException {
    MountTable mounts = MountTable.parse(KernelFile.read(root.resolve("proc/1/mountinfo")).text());
    Map<String, Contents> byDevice = new LinkedHashMap<>();
    find(SYSTEM, mounts, byDevice).ifPresent(disk -> disk.system = true);
    for (String directory : List.of(dockerDataRoot(), ImageDirectories.containerdRoot(root))) {
      find(directory, mounts, byDevice).ifPresent(disk -> disk.docker = true);
    }
    brickRoots.forEach((volume, directories) ->
        directories.stream()
            .flatMap(directory -> find(directory.value(), mounts, byDevice).stream())
            .distinct()
            .forEach(disk -> disk.volumes.add(volume)));
    if (nanoClock.getAsLong() - nextInodeCount >= 0) {
      countInodes(byDevice.values().stream().map(disk -> disk.directory.getPath()).toList());
    }
    return byDevice.values().stream()
        .map(this::measure)
        .filter(disk -> disk.space().sizeBytes() > 0)
        .toList();
  }

  private String dockerDataRoot() {
    return KernelFile.tryRead(root.resolve("etc/docker/daemon.json"))
        .map(file -> DATA_ROOT.matcher(file.text()))
        .filter(Matcher::find)
        .map(match -> match.group(1))
        .orElse("/var/lib/docker");
  }

  /** Returns empty if the directory is missing, for example because its disk is not mounted. */
  private Optional<Contents> find(
      String directory, MountTable mounts, Map<String, Contents> byDevice) {
    try {
      Path real = root.resolve(directory.substring(1)).toRealPath();
      return mounts
          .containing("/" + root.toRealPath().relativize(real))
          .map(mount ->
              byDevice.computeIfAbsent(mount.device(), _ -> new Contents(mount, real.toFile())));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private void countInodes(List<String> directories) {
    nextInodeCount = nanoClock.getAsLong() + INODE_INTERVAL.toNanos();
    List<String> argv = new ArrayList<>(List.of("stat", "-f", "-c", "%c %d %n", "--"));
    argv.addAll(directories);
    if (runner.run(TIMEOUT, argv) instanceof CommandRunner.Exited(_, String output, _)) {
      inodes.clear();
      for (Matcher line = INODES.matcher(output); line.find(); ) {
        inodes.put(
            line.group(3),
            new Inodes(Long.parseLong(line.group(1)), Long.parseLong(line.group(2))));
      }
    }
  }

  private Disk measure(Contents disk) {
    File directory = disk.directory;
    return new Disk(
        disk.mount.point(),
        disk.system,
        disk.docker,
        disk.volumes,
        disk.mount.isReadOnly() || hasStopped(directory.toPath()),
        new Space(directory.getTotalSpace(), directory.getFreeSpace(), directory.getUsableSpace()),
        Optional.ofNullable(inodes.get(directory.getPath())));
  }

  /**
   * On Linux 6.12 to 6.14, an ext4 that has stopped after an error keeps its mount options. It
   * fails every read of an extended attribute, also of one that does not exist.
   */
  private static boolean hasStopped(Path directory) {
    try {
      Files.getAttribute(directory, "user:personal-containers");
      return false;
    } catch (IOException e) {
      return String.valueOf(e.getMessage()).contains("Input/output error");
    }
  }
}
