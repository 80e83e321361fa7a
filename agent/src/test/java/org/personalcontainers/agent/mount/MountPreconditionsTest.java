package org.personalcontainers.agent.mount;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.agent.system.SystemdClient;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.MountStatus;

/** Tests the preconditions for mounting over a directory. */
class MountPreconditionsTest {
  private static final MountUnit UNIT =
      new MountUnit(
          new HostPath("/opt/docker"),
          new MountStatus.Source.Volume(new VolumeName("docker")),
          List.of(new NodeName("pi1")));

  @TempDir Path root;

  @BeforeEach
  void setUpRoot() throws IOException {
    write("proc/1/mountinfo", "");
    write("etc/fstab", "");
  }

  private void write(String path, String text) throws IOException {
    Path file = root.resolve(path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  /** No mount ever comes up in this test, which gives an unknown outcome and not a rejection. */
  private DaemonResult mount() throws IOException {
    CommandRunner idle = (timeout, argv, input) -> new CommandRunner.Exited(0, "", "");
    return new MountController(new NodeFileSystem(root), idle).mount(UNIT);
  }

  private static void assertRejected(String reason, DaemonResult result) {
    assertTrue(result.toString().contains(reason), result::toString);
    assertInstanceOf(DaemonResult.Rejected.class, result);
  }

  @Test
  void rejectsMountThatWouldHideFiles() throws IOException {
    write("opt/docker/photo", "x");
    assertRejected("/opt/docker is not empty", mount());
  }

  /** The first read of the mount table finds nothing, and later reads find the volume. */
  private void mountAfterFirstRead() throws IOException {
    write("proc/1/later", "40 22 0:35 / /opt/docker rw - fuse.glusterfs pi1:/docker rw\n");
    String script =
        """
        cd "$1/proc/1" && rm mountinfo && mkfifo mountinfo || exit
        { exec 3> mountinfo && mv -f later mountinfo; } > /dev/null 2>&1 &
        """;
    List<String> argv = List.of("sh", "-c", script, "sh", root.toString());
    CommandRunner local = new ProcessCommandRunner(List.of());
    assertEquals(new CommandRunner.Exited(0, "", ""), local.run(Duration.ofSeconds(30), argv));
  }

  /** This happens after a boot. Moving those files away would remove them for all nodes. */
  @Test
  void acceptsFilesOfVolumeThatWasJustMounted() throws IOException {
    write("opt/docker/photo", "x");
    mountAfterFirstRead();
    assertInstanceOf(DaemonResult.Indeterminate.class, mount());
  }

  /**
   * Otherwise, after a power cut in between, systemd would mount there and the flag would never be
   * set.
   */
  @Test
  void makesDirectoryImmutableBeforeEnablingUnit() throws IOException {
    List<String> commands = new ArrayList<>();
    CommandRunner systemd =
        (_, argv, _) -> {
          commands.add(String.join(" ", argv));
          return new CommandRunner.Exited(0, "LoadState=not-found\n", "");
        };
    new MountController(new NodeFileSystem(root), systemd).mount(UNIT);
    List<String> expected =
        List.of("chattr +i /opt/docker", "systemctl enable --no-reload " + UNIT.name());
    assertEquals(expected, commands.stream().filter(expected::contains).toList());
  }

  @Test
  void rejectsMountPointListedInFstab() throws IOException {
    write("etc/fstab", "localhost:/gv0 /opt/docker glusterfs defaults,_netdev 0 0\n");
    assertRejected("another filesystem is configured for /opt/docker", mount());
    assertEquals(List.of(), new NodeFileSystem(root).list(SystemdClient.UNIT_DIRECTORY));
  }

  /** A stamp changes whenever its file is rewritten. */
  private List<Optional<String>> stamps() {
    NodeFileSystem later = new NodeFileSystem(root, () -> Long.MAX_VALUE);
    return UNIT.files(Optional.empty()).keySet().stream().map(later::stamp).toList();
  }

  @Test
  void failingMountIsWrittenAndEnabledOnlyOnce() throws IOException {
    List<String> enabled = new ArrayList<>();
    CommandRunner systemd =
        (timeout, argv, input) -> {
          if (argv.contains("enable")) {
            enabled.add(argv.getLast());
          }
          String state = enabled.isEmpty() ? "disabled" : "enabled";
          return new CommandRunner.Exited(
              0, "UnitFileState=" + state + "\nNeedDaemonReload=no\n", "");
        };
    MountController mounts = new MountController(new NodeFileSystem(root), systemd);
    assertInstanceOf(DaemonResult.Indeterminate.class, mounts.mount(UNIT));
    List<Optional<String>> written = stamps();
    assertInstanceOf(DaemonResult.Indeterminate.class, mounts.mount(UNIT));
    assertEquals(written, stamps());
    assertEquals(List.of(UNIT.name()), enabled);
    mounts.mount(new MountUnit(UNIT.mountPoint(), UNIT.source(), List.of(new NodeName("pi2"))));
    assertEquals(List.of(UNIT.name(), UNIT.name()), enabled);
  }

  /** A reload costs half a second of CPU time, and only Docker needs it. */
  @Test
  void defersDaemonReloadUntilQuiet() throws IOException {
    String reload = "systemctl daemon-reload";
    List<String> commands = new ArrayList<>();
    CommandRunner systemd =
        (_, argv, _) -> {
          commands.add(String.join(" ", argv));
          return new CommandRunner.Exited(0, "LoadState=not-found\nNeedDaemonReload=yes\n", "");
        };
    MountController mounts = new MountController(new NodeFileSystem(root), systemd);
    mounts.restartStaleContainers();
    assertEquals(List.of(), commands);

    mounts.mount(UNIT);
    assertTrue(
        commands.contains("systemctl enable --no-reload " + UNIT.name()), commands::toString);
    assertFalse(commands.contains(reload), commands::toString);

    mounts.restartStaleContainers();
    assertFalse(commands.contains(reload), "a bootstrap may still be in progress");
    mounts.restartStaleContainers();
    mounts.restartStaleContainers();
    assertEquals(1, commands.stream().filter(reload::equals).count(), commands::toString);

    mounts.unitsChanged();
    mounts.restartStaleContainers();
    assertEquals(1, commands.stream().filter(reload::equals).count(), commands::toString);
    mounts.restartStaleContainers();
    assertEquals(2, commands.stream().filter(reload::equals).count(), commands::toString);

    new MountController(new NodeFileSystem(root), systemd).restartStaleContainers();
    assertEquals(
        3, commands.stream().filter(reload::equals).count(), "a new agent process reloads once");
  }

  /** Otherwise the ready script would query the pool for what the leader has just observed. */
  @Test
  void readyMarkerExistsOnlyDuringMountStep() throws IOException {
    Path marker = root.resolve("run/personal-containers/volume-ready.docker");
    List<Boolean> markerPresent = new ArrayList<>();
    CommandRunner systemd =
        (_, argv, _) -> {
          if (argv.contains("start")) {
            markerPresent.add(Files.exists(marker));
          }
          return new CommandRunner.Exited(0, "", "");
        };
    new MountController(new NodeFileSystem(root), systemd).mount(UNIT);
    assertEquals(List.of(true), markerPresent);
    assertFalse(Files.exists(marker));
    String script =
        Files.readString(root.resolve("var/lib/personal-containers/agent/gluster-ready"));
    assertTrue(
        script.contains("[ ! -e \"/run/personal-containers/volume-ready.$1\" ] || exit 0\n"),
        script);
  }

  /** Runs the ready script, with commands replaced by the given shell functions. */
  private CommandRunner.Result runReadyScript(String stubs) throws IOException {
    mount();
    String script =
        Files.readString(root.resolve("var/lib/personal-containers/agent/gluster-ready"))
            .replace("/run/personal-containers", root.toString());
    List<String> argv = List.of("sh", "-c", stubs + script, "gluster-ready", "docker");
    return new ProcessCommandRunner(List.of()).run(Duration.ofSeconds(30), argv);
  }

  /**
   * This happens after a boot, when systemd starts the mount before the leader observes the bricks.
   */
  @Test
  void markerReleasesWaitingReadyScript() throws IOException {
    String stubs =
        "systemctl() { :; }\ngluster() { :; }\nsleep() { touch '"
            + root
            + "/volume-ready.docker'; }\n";
    assertEquals(new CommandRunner.Exited(0, "", ""), runReadyScript(stubs));
  }

  /** The status also lists each node's self-heal daemon, which is not a brick. */
  @Test
  void readyScriptWaitsForHalfOfBricks() throws IOException {
    String stubs =
        """
        serving=1
        systemctl() { echo active; }
        sleep() { echo "waits at $serving of 3"; serving=$((serving + 1)); }
        process() { printf '<node>\\n<path>%s</path>\\n<status>%s</status>\\n</node>\\n' "$@"; }
        gluster() {
          echo '<brickCount>3</brickCount>'
          for number in 1 2 3; do
            process "/gluster/brick.$number" "$((number <= serving))"
            process localhost 1
          done
        }
        """;
    assertEquals(new CommandRunner.Exited(0, "waits at 1 of 3\n", ""), runReadyScript(stubs));
  }

  @Test
  void ignoresFstabEntryForManagedMountPoint() throws IOException {
    assertInstanceOf(DaemonResult.Indeterminate.class, mount());
    write("etc/fstab", "localhost:/gv0 /opt/docker glusterfs defaults,_netdev 0 0\n");
    assertInstanceOf(DaemonResult.Indeterminate.class, mount());
  }
}
