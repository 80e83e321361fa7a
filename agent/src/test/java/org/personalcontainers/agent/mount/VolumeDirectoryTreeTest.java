package org.personalcontainers.agent.mount;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.MountStatus;

/** Directories are created only inside the volume, and existing files are not modified. */
class VolumeDirectoryTreeTest {
  private static final HostPath POINT = new HostPath("/opt/docker");

  @TempDir Path root;
  private Path volume;
  private final List<Process> hanging = new ArrayList<>();
  private String device = "0:35";

  @BeforeEach
  void prepare() throws IOException {
    volume = Files.createDirectory(root.toRealPath().resolve("volume"));
  }

  @AfterEach
  void killAll() throws InterruptedException {
    for (Process process : hanging) {
      process.destroyForcibly().waitFor();
    }
  }

  /** The timeout is generous, because other processes can keep this machine's disk busy. */
  private static CommandRunner.Result run(List<String> argv, String input) {
    return new ProcessCommandRunner(List.of()).run(Duration.ofMinutes(2), argv, input);
  }

  private DaemonResult add(String... directories) {
    return new VolumeDirectoryTree((_, argv, input) -> run(argv, input))
        .createMissing(
            new HostPath(volume.toString()),
            Stream.of(directories).map(name -> new HostPath(volume + "/" + name)).toList());
  }

  private static String mode(Path directory) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(directory));
  }

  @Test
  void createsParentsGroupWritableAndWorldReadable() throws IOException {
    assertEquals(new DaemonResult.Done(), add("services/redis", "logs"));
    for (String created : List.of("services", "services/redis", "logs")) {
      assertEquals("rwxrwxr-x", mode(volume.resolve(created)), created);
    }
  }

  @Test
  void leavesExistingPathsUnchanged() throws IOException {
    Path file = Files.writeString(volume.resolve("redis.conf"), "port 1");
    Path restricted = Files.createDirectory(volume.resolve("private"));
    Files.setPosixFilePermissions(restricted, PosixFilePermissions.fromString("rwx------"));
    assertEquals(new DaemonResult.Done(), add("redis.conf", "private"));
    assertEquals("port 1", Files.readString(file));
    assertEquals("rwx------", mode(restricted));
  }

  @Test
  void rejectsPathBlockedByFile() throws IOException {
    Files.writeString(volume.resolve("redis"), "");
    DaemonResult.Rejected rejected =
        assertInstanceOf(DaemonResult.Rejected.class, add("redis/data"));
    assertTrue(rejected.reason().contains(volume + "/redis"), rejected.reason());
    assertFalse(rejected.reason().contains("\n"), rejected.reason());
  }

  @Test
  void followsSymlinksOnlyInsideVolume() throws IOException {
    Files.createDirectory(root.resolve("etc"));
    Files.createSymbolicLink(volume.resolve("out"), Path.of("../etc"));
    Files.createSymbolicLink(volume.resolve("lost"), Path.of("../nowhere"));
    Files.createSymbolicLink(volume.resolve("here"), Path.of("."));
    assertEquals(new DaemonResult.Done(), add("out/cron.d", "lost", "here/a"));
    assertFalse(Files.exists(root.resolve("etc/cron.d"), LinkOption.NOFOLLOW_LINKS));
    assertFalse(Files.exists(root.resolve("nowhere"), LinkOption.NOFOLLOW_LINKS));
    assertTrue(Files.isDirectory(volume.resolve("a")));
  }

  /**
   * Simulates a probe that hangs in the kernel: a process with the same arguments keeps running.
   * Its arguments are visible once it has printed a line.
   */
  private CommandRunner.Result hang(List<String> argv) throws IOException {
    if (argv.getFirst().equals("cat")) {
      String line = "40 22 " + device + " / " + POINT + " rw - fuse.glusterfs pi1:/docker rw\n";
      return new CommandRunner.Exited(0, line, "");
    }
    List<String> command = new ArrayList<>(List.of("sh", "-c", "echo; read -r word"));
    command.addAll(argv);
    Process process = new ProcessBuilder(command).start();
    hanging.add(process);
    assertEquals('\n', process.getInputStream().read());
    return new CommandRunner.Aborted("timed out");
  }

  private VolumeDirectoryTree hangingTree() {
    return new VolumeDirectoryTree((timeout, argv, input) -> {
      try {
        return hang(argv);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });
  }

  private static void probe(VolumeDirectoryTree tree, int times) {
    for (int i = 0; i < times; i++) {
      MountStatus mount =
          tree.observe(POINT, new MountStatus.Source.Volume(new VolumeName("docker")));
      assertEquals(MountStatus.Health.SLOW, mount.health());
    }
  }

  /** The device number is first recorded before the second probe. */
  @Test
  void startsNoMoreProbesWhileOneHangs() throws InterruptedException {
    VolumeDirectoryTree tree = hangingTree();
    probe(tree, 10);
    assertEquals(2, hanging.size());
    killAll();
    probe(tree, 1);
    assertEquals(3, hanging.size());
  }

  @Test
  void probesNewMountWhileOldProbeHangs() {
    VolumeDirectoryTree tree = hangingTree();
    probe(tree, 10);
    device = "0:36";
    probe(tree, 10);
    assertEquals(3, hanging.size());
  }
}
