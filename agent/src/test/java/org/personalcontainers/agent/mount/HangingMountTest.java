package org.personalcontainers.agent.mount;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.MountStatus;

/** Tests the recovery of a mount that does not respond. */
class HangingMountTest {
  private static final MountUnit UNIT =
      new MountUnit(
          new HostPath("/opt/docker"),
          new MountStatus.Source.Volume(new VolumeName("docker")),
          List.of());

  /** The command line that mount.glusterfs uses. */
  private static final String CLIENT =
      "/usr/sbin/glusterfs --process-name fuse --volfile-server=pi1 --volfile-id=/docker ";

  private static final CommandRunner.Result HEALTHY =
      new CommandRunner.Exited(0, "/opt/docker|2774|root|docker\n", "");

  private static final String UNMOUNTED = "unmounted";

  @TempDir Path root;
  private final List<String> actions = new ArrayList<>();
  private CommandRunner.Result stat =
      new CommandRunner.Exited(1, "", "stat: endpoint is not connected");
  private boolean readyMarkerFound;

  @BeforeEach
  void setUpProc() throws IOException {
    write("proc/1/mountinfo", "40 22 0:35 / /opt/docker rw - fuse.glusterfs pi1:/docker rw\n");
    addProcess("20", "glusterfs", "/usr/sbin/glusterfs -s localhost --volfile-id shd/docker");
    addProcess("22", "bash", "bash /opt/docker");
  }

  private void addProcess(String pid, String name, String line) throws IOException {
    write("proc/" + pid + "/comm", name + "\n");
    write("proc/" + pid + "/cmdline", line.replace(' ', '\0') + "\0");
  }

  private void write(String path, String text) throws IOException {
    Path file = root.resolve(path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private CommandRunner.Result run(List<String> argv) {
    return switch (argv.getFirst()) {
      case "stat" -> stat;
      case "umount" -> {
        actions.add(UNMOUNTED);
        stat = HEALTHY;
        yield new CommandRunner.Exited(0, "", "");
      }
      case "systemctl" -> {
        readyMarkerFound |=
            argv.contains("restart")
                && Files.exists(root.resolve("run/personal-containers/volume-ready.docker"));
        yield new CommandRunner.Exited(0, "", "");
      }
      default -> new CommandRunner.Exited(0, "", "");
    };
  }

  private void assertMount(MountStatus.Health observed, Class<? extends DaemonResult> result)
      throws IOException {
    write("etc/systemd/system/" + UNIT.name(), UNIT.text(Optional.empty()));
    MountController mounts =
        new MountController(new NodeFileSystem(root), (_, argv, _) -> run(argv));
    assertEquals(
        List.of(observed), mounts.observe().values().stream().map(MountStatus::health).toList());
    assertInstanceOf(result, mounts.mount(UNIT));
  }

  @Test
  void remountsImmediatelyWhenClientIsDead() throws IOException {
    addProcess("21", "glusterfs", CLIENT + "/mnt/other");
    assertMount(MountStatus.Health.DEAD, DaemonResult.Done.class);
    assertEquals(List.of(UNMOUNTED), actions);
    assertTrue(readyMarkerFound);
  }

  @Test
  void keepsMountWhoseClientHasNoQuorum() throws IOException {
    addProcess("21", "glusterfs", CLIENT + "/opt/docker");
    assertMount(MountStatus.Health.DISCONNECTED, DaemonResult.Busy.class);
    assertEquals(List.of(), actions);
  }

  @Test
  void keepsSlowMountEvenIfClientIsNotFound() throws IOException {
    stat = new CommandRunner.Aborted("timed out");
    assertMount(MountStatus.Health.SLOW, DaemonResult.Busy.class);
    assertEquals(List.of(), actions);
  }

  /** Otherwise the bind-mounted local directory would become immutable. */
  @Test
  void doesNotSetImmutableFlagWhenUnmountFails() throws IOException {
    write(
        "proc/1/mountinfo",
        """
        22 1 8:1 / / rw - ext4 /dev/sda1 rw
        40 22 8:1 /data /opt/docker rw - ext4 /dev/sda1 rw
        """);
    MountStatus.Source directory = new MountStatus.Source.Directory(new HostPath("/data"));
    MountUnit unit = new MountUnit(UNIT.mountPoint(), directory, List.of());
    CommandRunner busy =
        (_, argv, _) -> {
          actions.add(argv.getFirst());
          return Set.of("stat", "umount").contains(argv.getFirst())
              ? new CommandRunner.Exited(1, "", "Input/output error")
              : new CommandRunner.Exited(0, "", "");
        };
    MountController mounts = new MountController(new NodeFileSystem(root), busy);
    assertInstanceOf(DaemonResult.Indeterminate.class, mounts.mount(unit));
    assertTrue(actions.contains("umount"), actions::toString);
    assertFalse(actions.contains("chattr"), actions::toString);
  }
}
