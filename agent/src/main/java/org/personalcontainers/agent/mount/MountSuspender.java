package org.personalcontainers.agent.mount;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.personalcontainers.agent.docker.ContainerStopper;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.MountStatus;

/** Takes a replicated volume away from this node's containers without interrupting their writes. */
public final class MountSuspender {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final NodeFileSystem files;
  private final CommandRunner runner;
  private final ContainerStopper docker;
  private final Map<VolumeName, Set<ContainerStopper.Container>> stopped =
      new ConcurrentHashMap<>();

  public MountSuspender(NodeFileSystem files, CommandRunner runner) {
    this.files = files;
    this.runner = runner;
    this.docker = new ContainerStopper(files.resolve("/run/docker.sock"));
  }

  /**
   * Unmounts first, so that the tasks that swarm starts as replacements do not get the volume.
   * Running containers keep it until they have stopped.
   */
  public void suspend(VolumeName volume, HostPath mountPoint) throws IOException {
    MountStatus.Source source = new MountStatus.Source.Volume(volume);
    if (table(1).at(mountPoint).equals(Optional.of(source))) {
      runner.runChecked(TIMEOUT, List.of("umount", "--lazy", mountPoint.value()));
    }
    List<ContainerStopper.Container> users =
        docker.running().stream().filter(container -> uses(container.pid(), source)).toList();
    stopped.computeIfAbsent(volume, _ -> ConcurrentHashMap.newKeySet()).addAll(users);
    docker.stop(users);
  }

  /** Starts the containers that were stopped for the volume, if any. */
  public void resume(VolumeName volume) {
    Optional.ofNullable(stopped.remove(volume)).ifPresent(docker::resume);
  }

  private boolean uses(long pid, MountStatus.Source source) {
    try {
      MountTable table = table(pid);
      return table.glusterMountPoints().stream()
          .anyMatch(path -> table.at(path).equals(Optional.of(source)));
    } catch (IOException exited) {
      return false;
    }
  }

  private MountTable table(long pid) throws IOException {
    return MountTable.parse(files.readPseudoFile("/proc/" + pid + "/mountinfo"));
  }
}
