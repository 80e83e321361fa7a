package org.personalcontainers.agent.mount;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.agent.system.SystemdClient;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.volume.MountStatus;

/** Unmounts file systems and removes the mount units that the agent wrote for them. */
public final class MountRemover {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final NodeFileSystem files;
  private final CommandRunner runner;
  private final SystemdClient systemd;

  public MountRemover(Path root, CommandRunner runner) {
    this.files = new NodeFileSystem(root);
    this.runner = runner;
    this.systemd = new SystemdClient(runner);
  }

  /** Throws if a container or a process uses one of the mounts. */
  public void remove(List<MountStatus.Source> sources) throws IOException {
    List<MountUnit> units = units(sources);
    MountTable table = MountTable.parse(files.readPseudoFile("/proc/1/mountinfo"));
    SortedSet<HostPath> mountPoints = new TreeSet<>(table.glusterMountPoints());
    units.forEach(unit -> mountPoints.add(unit.mountPoint()));
    mountPoints.removeIf(point -> table.at(point).filter(sources::contains).isEmpty());
    for (HostPath mountPoint : mountPoints) {
      requireNoContainer(mountPoint);
      runner.runChecked(TIMEOUT, List.of("umount", mountPoint.value()));
    }
    for (MountUnit unit : units) {
      remove(unit);
    }
    systemd.daemonReload();
  }

  private List<MountUnit> units(List<MountStatus.Source> sources) throws IOException {
    List<MountUnit> units = new ArrayList<>();
    for (String name : files.list(SystemdClient.UNIT_DIRECTORY)) {
      if (name.endsWith(".mount")) {
        files
            .read(SystemdClient.UNIT_DIRECTORY + name)
            .filter(text -> text.startsWith(MountUnit.HEADER))
            .flatMap(MountUnit::parse)
            .filter(unit -> sources.contains(unit.source()))
            .ifPresent(units::add);
      }
    }
    return units;
  }

  /** A container has its own copy of the mount, so it does not prevent the unmount. */
  private void requireNoContainer(HostPath mountPoint) throws IOException {
    String containers =
        runner.runChecked(
            TIMEOUT, List.of("docker", "ps", "--no-trunc", "--format", "{{.Names}},{{.Mounts}},"));
    for (String line : containers.lines().toList()) {
      if (line.contains("," + mountPoint + ",") || line.contains("," + mountPoint + "/")) {
        throw new IOException(
            "container " + line.split(",", 2)[0] + " uses " + mountPoint + "; stop it first");
      }
    }
  }

  /** The unit file goes last, because it is how an interrupted removal is found again. */
  private void remove(MountUnit unit) throws IOException {
    String mountPoint = unit.mountPoint().value();
    if (MountTable.parse(files.readPseudoFile("/proc/1/mountinfo"))
        .at(unit.mountPoint())
        .isEmpty()) {
      // Cancels a mount that is still waiting for its bricks.
      runner.run(TIMEOUT, List.of("systemctl", "stop", unit.name()));
      runner.run(TIMEOUT, List.of("chattr", "-i", mountPoint));
      runner.run(TIMEOUT, List.of("rmdir", mountPoint));
    }
    files.remove(SystemdClient.UNIT_DIRECTORY + unit.dockerDropIn());
    files.remove(SystemdClient.UNIT_DIRECTORY + "multi-user.target.wants/" + unit.name());
    files.remove(SystemdClient.UNIT_DIRECTORY + unit.name());
  }
}
