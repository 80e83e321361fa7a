package org.personalcontainers.agent.mount;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.personalcontainers.agent.docker.ContainerStopper;
import org.personalcontainers.agent.docker.ContainerStopper.Container;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.agent.system.SystemdClient;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.volume.MountStatus;

/**
 * Replaces the mount of a local directory with a replicated volume. Gluster does not replicate what
 * a process writes to a brick directly, so nothing may keep the directory.
 */
public final class MountSwitcher {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration RETRY_DELAY = Duration.ofMillis(200);
  private static final int ATTEMPTS = 15;

  /** Gluster can report a file as missing if it was written directly less than a second ago. */
  private static final Duration SETTLE_TIME = Duration.ofSeconds(1);

  private final NodeFileSystem files;
  private final CommandRunner runner;
  private final MountController mounts;
  private final ContainerStopper docker;

  /** The containers to start again once the volume is mounted, which can take several steps. */
  private final Map<HostPath, Set<Container>> stopped = new ConcurrentHashMap<>();

  public MountSwitcher(NodeFileSystem files, CommandRunner runner, MountController mounts) {
    this.files = files;
    this.runner = runner;
    this.mounts = mounts;
    this.docker = new ContainerStopper(files.resolve("/run/docker.sock"));
  }

  /** The unmount is not lazy, so that it fails while a process of the host uses the mount. */
  public DaemonResult unmount(HostPath mountPoint, HostPath directory) throws IOException {
    var unit = new MountUnit(mountPoint, new MountStatus.Source.Directory(directory), List.of());
    for (int attempt = 0; table("1").at(mountPoint).equals(Optional.of(unit.source())); attempt++) {
      if (attempt == ATTEMPTS) {
        return new DaemonResult.Rejected(
            "cannot unmount %s because it is in use%s; end the programs that use it, and leave the directory in every shell"
                .formatted(
                    mountPoint,
                    firstProcess(pid -> hasWorkingDirectoryIn(pid, mountPoint))
                        .map(" by "::concat)
                        .orElse("")));
      }
      if (!runner.run(TIMEOUT, List.of("umount", mountPoint.value())).succeeded()) {
        pause(RETRY_DELAY);
      }
    }
    String unitFile = SystemdClient.UNIT_DIRECTORY + unit.name();
    if (files.read(unitFile).flatMap(MountUnit::parse).equals(Optional.of(unit))) {
      files.remove(unitFile);
    }
    return new DaemonResult.Done();
  }

  /** Replacement tasks cannot start until the volume is mounted, so swarm retries them. */
  public DaemonResult switchTo(MountUnit volume, HostPath directory) throws IOException {
    DaemonResult unmounted = unmount(volume.mountPoint(), directory);
    if (!(unmounted instanceof DaemonResult.Done)) {
      return unmounted;
    }
    Set<Container> toResume =
        stopped.computeIfAbsent(directory, _ -> ConcurrentHashMap.newKeySet());
    MountTable host = table("1");
    for (int attempt = 0; ; attempt++) {
      Optional<String> user = firstProcess(pid -> host.isBoundIn(directory, table(pid)));
      if (user.isEmpty()) {
        break;
      }
      if (attempt == ATTEMPTS) {
        return new DaemonResult.Rejected(
            "%s still has a bind mount of %s; end the process or remove the bind mount (see findmnt)"
                .formatted(user.get(), directory));
      }
      List<Container> containers = containersUsing(directory);
      toResume.addAll(containers);
      docker.stop(containers);
      pause(containers.isEmpty() ? RETRY_DELAY : SETTLE_TIME);
    }
    DaemonResult mounted = mounts.mount(volume);
    docker.resume(toResume);
    if (mounted instanceof DaemonResult.Done) {
      stopped.remove(directory);
    }
    return mounted;
  }

  public List<Container> containersUsing(HostPath directory) throws IOException {
    MountTable host = table("1");
    return docker.running().stream()
        .filter(container -> host.isBoundIn(directory, table(Long.toString(container.pid()))))
        .toList();
  }

  /** Returns text such as "process 12 (bash)". */
  private Optional<String> firstProcess(Predicate<String> condition) throws IOException {
    return files.list("/proc").stream()
        .filter(name -> Character.isDigit(name.charAt(0)) && condition.test(name))
        .findFirst()
        .map(pid -> "process " + pid + " (" + read(pid, "comm").strip() + ")");
  }

  private boolean hasWorkingDirectoryIn(String pid, HostPath mountPoint) {
    try {
      return Files.readSymbolicLink(files.resolve("/proc/" + pid + "/cwd"))
          .startsWith(mountPoint.value());
    } catch (IOException exited) {
      return false;
    }
  }

  private MountTable table(String pid) {
    return MountTable.parse(read(pid, "mountinfo"));
  }

  /** Returns an empty string if the process has exited. */
  private String read(String pid, String file) {
    try {
      return files.readPseudoFile("/proc/" + pid + "/" + file);
    } catch (IOException e) {
      if (pid.equals("1")) {
        throw new UncheckedIOException(e);
      }
      return "";
    }
  }

  private static void pause(Duration duration) throws IOException {
    try {
      Thread.sleep(duration);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }
}
