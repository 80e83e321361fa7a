package org.personalcontainers.agent.mount;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.gluster.host.GlusterCliAdapter;

/** Tests the temporary mount that the Gluster adapter creates to trigger a heal. */
class HealMountTest {
  private static final String PENDING_HEAL =
      "<cliOutput><opRet>0</opRet><opErrno>0</opErrno><opErrstr/><healInfo><bricks><brick>"
          + "<file gfid=\"9c983173-44f5-4b33-9a43-e4cc2d75a706\">/services/drill</file>"
          + "<name>pi1:/b</name><status>Connected</status></brick></bricks></healInfo></cliOutput>";

  @TempDir Path root;
  private final String mountPoint = healMountPoint();
  private final List<String> commands = new ArrayList<>();

  /** Gets the path from the Gluster adapter, because the adapter and the agent must agree on it. */
  private static String healMountPoint() {
    List<String> mountPoints = new ArrayList<>();
    GlusterCliAdapter gluster =
        new GlusterCliAdapter(
            new NodeName("pi1"),
            (timeout, argv, _) -> {
              if (argv.getFirst().equals("mount")) {
                mountPoints.add(argv.getLast());
              }
              return new CommandRunner.Exited(0, PENDING_HEAL, "");
            },
            Duration.ZERO);
    gluster.heal(new VolumeName("data"));
    return mountPoints.getFirst();
  }

  @BeforeEach
  void mount() throws IOException {
    Path table = root.resolve("proc/1/mountinfo");
    Files.createDirectories(table.getParent());
    Files.writeString(table, line("/mnt/data") + line(mountPoint));
  }

  private static String line(String mountPoint) {
    return "40 22 0:35 / " + mountPoint + " rw - fuse.glusterfs localhost:/data rw\n";
  }

  private MountController mounts() {
    CommandRunner runner =
        (timeout, argv, input) -> {
          commands.add(String.join(" ", argv));
          return new CommandRunner.Exited(0, "", "");
        };
    return new MountController(new NodeFileSystem(root), runner);
  }

  @Test
  void healMountIsNotReported() throws IOException {
    assertEquals(Set.of(new HostPath("/mnt/data")), mounts().observe().keySet());
  }

  @Test
  void unmountsLeftoverHealMount() throws IOException {
    mounts().unmountHealMounts();
    assertEquals(List.of("umount --lazy " + mountPoint), commands);
  }
}
